#include "gossip/sync/reconciliation.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"
#include "crdt/document/record.h"
#include "crdt/document/version_hash.h"
#include "crdt/repository/keyspace.h"
#include "gossip/protocol/compare_wire.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::BytesView;
using crdt::Instant;
using Step = Compare::Step;

constexpr char kDocument = 'd';
constexpr char kRecord = 'r';

// The longest store key that can end a part.
constexpr std::size_t kRowBytesMax = 1 + crdt::kRecordKeyBytesMax;
static_assert(kRowBytesMax > crdt::keyspace::kDocumentKeyBytesMax + 1);

void append(ItemList& all, ItemList more) {
  all.head = more.head;
  std::move(more.documents.begin(), more.documents.end(), std::back_inserter(all.documents));
  std::move(more.records.begin(), more.records.end(), std::back_inserter(all.records));
}

// The limits apply to one side's items in all parts. Both sides count in the same way.
bool exceeds_limits(const ItemList& items) {
  return items.documents.size() > Compare::kDifferencesMax ||
         items.records.size() > Compare::kDifferencesMax || entries_of(items) > kEntriesMax;
}

}  // namespace

Reconciliation::Reconciliation(Instant now, const Options& options,
                               const UnacknowledgedWrites& unacknowledged, crdt::ReplicaId self)
    : options_(options),
      unacknowledged_(unacknowledged),
      self_(self),
      deadline_(now + kTimeout),
      phase_(options.sends_sketch ? Phase::kCollecting : Phase::kWaiting) {}

void Reconciliation::send(Step step, Bytes body, std::vector<std::uint32_t> wanted) {
  Compare compare;
  compare.step = step;
  compare.round = options_.round;
  compare.symbols = std::move(body);
  compare.wanted = std::move(wanted);
  messages_.push_back(std::move(compare));
}

void Reconciliation::give_up() {
  send(Step::kPartAll);
  phase_ = Phase::kGivenUp;
}

crdt::SymbolForm Reconciliation::form() const {
  return options_.bare ? crdt::SymbolForm::kBare : crdt::SymbolForm::kCounted;
}

// --- Reading the store ---

void Reconciliation::collect(Instant now, crdt::ReadView& repository, std::size_t count_max) {
  deadline_ = now + kTimeout;
  if (next_.empty()) {
    next_ = crdt::keyspace::documents();
    if (options_.offers) ours_.head = std::min(repository.head(), unacknowledged_.oldest_row() - 1);
  }
  const auto on_item = [this](BytesView key, const crdt::VersionVector* version) {
    std::uint64_t covered = 0;
    if (version != nullptr && unacknowledged_.find(key) == nullptr) {
      covered = crdt::version_hash(*version);
    } else if (version != nullptr) {
      const crdt::VersionVector acknowledged =
          unacknowledged_.acknowledged_version(key, *version, self_);
      if (acknowledged.empty()) return;
      covered = crdt::version_hash(acknowledged);
    }
    const std::uint64_t hash = crdt::mix64(crdt::hash64(key) + covered);
    hashes_.push_back(options_.bare ? crdt::self_checked(hash) : hash);
    names_ += version != nullptr ? kDocument : kRecord;
    names_ += key;
    ends_.push_back(static_cast<std::uint32_t>(names_.size()));
  };
  const std::size_t room = sends_sketch() ? options_.part_max - hashes_.size() : count_max;
  Bytes next = repository.list_items(next_, part_end_, std::min(count_max, room), on_item);
  const bool read = next.empty();
  next_ = read ? part_end_ : std::move(next);
  if (sends_sketch()) {
    if (!read && hashes_.size() < options_.part_max) return;
    part_end_ = next_;
    phase_ = Phase::kWaiting;
    source_.emplace(hashes_);
    const Bytes symbols = crdt::encode(source_->next(kSymbolsFirst), form());
    return send(options_.bare ? Step::kBarePart : Step::kPart,
                crdt::ByteWriter().length_prefixed(part_end_).bytes(symbols).take());
  }
  if (!read && hashes_.size() > 2 * options_.part_max + Compare::kDifferencesMax) return give_up();
  if (!read) return;
  phase_ = Phase::kWaiting;
  decoder_.emplace(hashes_, form());
  decode_difference(repository);
}

void Reconciliation::end_part() {
  hashes_ = {};
  names_ = {};
  ends_ = {};
  source_.reset();
  decoder_.reset();
  early_symbols_.clear();
  decoder_items_ = {};
  part_known_ = false;
  next_ = part_end_;
  if (part_end_.empty()) {
    phase_ = Phase::kCompleted;
  } else if (sends_sketch()) {
    phase_ = Phase::kCollecting;
    part_end_.clear();
  }
}

// --- Decoding the difference ---

void Reconciliation::decode_difference(crdt::ReadView& repository) {
  if (early_symbols_.empty()) return;
  decoder_->take(std::exchange(early_symbols_, {}));
  if (!decoder_->done()) {
    if (decoder_->symbols() >= kSymbolsMax) return give_up();
    return send(Step::kPartMore);
  }
  const auto& remote_only = decoder_->only_theirs();
  if (remote_only.size() > Compare::kDifferencesMax) return give_up();
  auto items = encode_items(repository, short_hashes(decoder_->only_ours()));
  if (!items) return give_up();
  send(Step::kPartFound, std::move(*items), short_hashes(remote_only));
}

// Lists the items of this part that have the short hashes in `wanted`. A collision adds an item,
// which is harmless. Returns nullopt if the list exceeds a limit.
std::optional<Bytes> Reconciliation::encode_items(crdt::ReadView& repository,
                                                  std::vector<std::uint32_t> wanted) {
  std::sort(wanted.begin(), wanted.end());
  ItemList items;
  items.head = ours_.head;
  for (std::size_t i = 0; i < hashes_.size(); ++i) {
    if (!std::binary_search(wanted.begin(), wanted.end(), short_hash(hashes_[i]))) continue;
    const std::size_t from = i == 0 ? 0 : ends_[i - 1];
    const BytesView row = BytesView(names_).substr(from, ends_[i] - from);
    if (row.front() == kRecord) {
      items.records.emplace_back(row.substr(1));
      continue;
    }
    // Skips a document that has become corrupt. Its repair logs a new row.
    const std::string key(row.substr(1));
    const auto version = repository.version(key);
    if (!version) continue;
    crdt::VersionVector acknowledged = unacknowledged_.acknowledged_version(key, *version, self_);
    if (!acknowledged.empty()) items.documents.push_back({key, std::move(acknowledged)});
  }
  // The sender's list is encoded relative to the decoder's.
  Bytes encoded = encode(items, decoder_items_);
  if (!sends_sketch()) decoder_items_ = items;
  append(ours_, std::move(items));
  if (encoded.size() > kItemListBytesMax || exceeds_limits(ours_)) return std::nullopt;
  return encoded;
}

// --- Incoming messages ---

Reconciliation::ProtocolError Reconciliation::on_symbols(crdt::ReadView& repository,
                                                         BytesView encoded) {
  const auto symbols = crdt::decode_symbols(encoded, form());
  if (!symbols) return "it sent " + symbols.error().message;
  const bool enough = decoder_ && decoder_->done();
  if (sends_sketch() || !part_known_ || enough || early_symbols_.size() > kSymbolsMax) {
    return "it sent unrequested sketch symbols";
  }
  early_symbols_.insert(early_symbols_.end(), symbols->begin(), symbols->end());
  if (decoder_) decode_difference(repository);
  return std::nullopt;
}

Reconciliation::ProtocolError Reconciliation::on_part(crdt::ReadView& repository,
                                                      const Compare& part) {
  crdt::ByteReader in(part.symbols);
  Bytes end(in.length_prefixed(kRowBytesMax));
  if (in.bad()) return "it sent an invalid reconciliation range";
  if (sends_sketch() || part_known_ || (!end.empty() && end <= next_)) {
    return "it repeated a reconciliation range";
  }
  part_end_ = std::move(end);
  part_known_ = true;
  options_.bare = part.step == Step::kBarePart;
  phase_ = Phase::kCollecting;
  return on_symbols(repository, in.bytes(in.left()));
}

Reconciliation::ProtocolError Reconciliation::on_names(const Compare& compare) {
  auto items = decode_item_list(compare.symbols, decoder_items_);
  if (!items) return items.error().message;
  if (sends_sketch()) decoder_items_ = *items;
  append(theirs_, std::move(*items));
  if (exceeds_limits(theirs_)) return "it sent too many names during set reconciliation";
  return std::nullopt;
}

Reconciliation::ProtocolError Reconciliation::on_message(Instant now, crdt::ReadView& repository,
                                                         const Compare& compare) {
  if (compare.round != options_.round || ended()) return std::nullopt;
  // Other sessions wait while this one holds names, so messages do not extend a part's deadline.
  if (!holds_names()) deadline_ = now + kTimeout;
  const bool sketch_sent = sends_sketch() && source_;
  if (compare.step == Step::kPartAll) {
    phase_ = Phase::kGivenUp;
  } else if (compare.step == Step::kPart || compare.step == Step::kBarePart) {
    return on_part(repository, compare);
  } else if (compare.step == Step::kPartSymbols) {
    return on_symbols(repository, compare.symbols);
  } else if (compare.step == Step::kPartMore && sketch_sent) {
    if (source_->made() > 2 * kSymbolsMax) return "it requested too many sketch symbols";
    const std::uint64_t made = source_->made();
    const bool doubles = made < kSymbolsDoubled;
    const std::uint64_t more = doubles ? made : (made - kSymbolsDoubled / 2) / 8;
    send(Step::kPartSymbols, crdt::encode(source_->next(more), form()));
  } else if (compare.step == Step::kPartFound && sketch_sent) {
    if (ProtocolError error = on_names(compare)) return error;
    auto items = encode_items(repository, compare.wanted);
    if (!items) {
      give_up();
      return std::nullopt;
    }
    send(Step::kPartNames, std::move(*items));
    end_part();
    deadline_ = now + kTimeout;
  } else if (compare.step == Step::kPartNames && decoder_ && decoder_->done()) {
    if (ProtocolError error = on_names(compare)) return error;
    end_part();
    deadline_ = now + kTimeout;
  }
  return std::nullopt;
}

}  // namespace gossip
