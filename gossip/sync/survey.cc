#include "gossip/sync/survey.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"
#include "crdt/document/context_hash.h"
#include "crdt/document/record.h"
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

// Of a document's end or a record.
constexpr std::size_t kRowBytesMax = 1 + crdt::kRecordKeyBytesMax;
static_assert(kRowBytesMax > crdt::keyspace::kDocumentKeyBytesMax + 1);

void append(Named& all, Named more) {
  all.head = more.head;
  std::move(more.documents.begin(), more.documents.end(), std::back_inserter(all.documents));
  std::move(more.records.begin(), more.records.end(), std::back_inserter(all.records));
}

// Of one side, in all parts. Both sides count alike.
bool too_much(const Named& named) {
  return named.documents.size() > Compare::kDifferMax ||
         named.records.size() > Compare::kDifferMax || entries_of(named) > kEntriesMax;
}

}  // namespace

Survey::Survey(Instant now, const Terms& terms, const Unshared& unshared, crdt::ReplicaId self)
    : terms_(terms),
      unshared_(unshared),
      self_(self),
      until_(now + kEnds),
      phase_(terms.tells ? Phase::kCollecting : Phase::kListening) {}

void Survey::say(Step step, Bytes body, std::vector<std::uint32_t> wanted) {
  Compare compare;
  compare.step = step;
  compare.round = terms_.round;
  compare.symbols = std::move(body);
  compare.wanted = std::move(wanted);
  said_.push_back(std::move(compare));
}

void Survey::give_up() {
  say(Step::kPartAll);
  phase_ = Phase::kGivenUp;
}

crdt::SymbolForm Survey::form() const {
  return terms_.bare ? crdt::SymbolForm::kBare : crdt::SymbolForm::kCounted;
}

// --- reading ---

void Survey::collect(Instant now, crdt::Repository& repository, std::size_t count_max) {
  until_ = now + kEnds;
  if (next_.empty()) {
    next_ = crdt::keyspace::documents();
    if (terms_.offers) ours_.head = std::min(repository.head(), unshared_.since() - 1);
  }
  const auto meet = [this](BytesView key, const crdt::VersionVector* context) {
    std::uint64_t covered = 0;
    if (context != nullptr && unshared_.find(key) == nullptr) {
      covered = crdt::context_hash(*context);
    } else if (context != nullptr) {
      const crdt::VersionVector shared = unshared_.shared_context(key, *context, self_);
      if (shared.empty()) return;
      covered = crdt::context_hash(shared);
    }
    const std::uint64_t hash = crdt::mix64(crdt::hash64(key) + covered);
    hashes_.push_back(terms_.bare ? crdt::self_checked(hash) : hash);
    names_ += context != nullptr ? kDocument : kRecord;
    names_ += key;
    ends_.push_back(static_cast<std::uint32_t>(names_.size()));
  };
  const std::size_t room = tells() ? terms_.part_max - hashes_.size() : count_max;
  Bytes next = repository.holdings(next_, part_end_, std::min(count_max, room), meet);
  const bool read = next.empty();
  next_ = read ? part_end_ : std::move(next);
  if (tells()) {
    if (!read && hashes_.size() < terms_.part_max) return;
    part_end_ = next_;
    phase_ = Phase::kListening;
    source_.emplace(hashes_);
    const Bytes symbols = crdt::encode(source_->next(kSymbolsFirst), form());
    return say(terms_.bare ? Step::kBarePart : Step::kPart,
               crdt::ByteWriter().short_run(part_end_).bytes(symbols).take());
  }
  if (!read && hashes_.size() > 2 * terms_.part_max + Compare::kDifferMax) return give_up();
  if (!read) return;
  phase_ = Phase::kListening;
  decoder_.emplace(hashes_, form());
  find(repository);
}

void Survey::end_part() {
  hashes_ = {};
  names_ = {};
  ends_ = {};
  source_.reset();
  decoder_.reset();
  early_.clear();
  found_ = {};
  part_known_ = false;
  next_ = part_end_;
  if (part_end_.empty()) {
    phase_ = Phase::kNamed;
  } else if (tells()) {
    phase_ = Phase::kCollecting;
    part_end_.clear();
  }
}

// --- finding ---

void Survey::find(crdt::Repository& repository) {
  if (early_.empty()) return;
  decoder_->take(std::exchange(early_, {}));
  if (!decoder_->done()) {
    if (decoder_->symbols() >= kSymbolsMax) return give_up();
    return say(Step::kPartMore);
  }
  const auto& lacked = decoder_->only_theirs();
  if (lacked.size() > Compare::kDifferMax) return give_up();
  auto named = name(repository, shortened(decoder_->only_ours()));
  if (!named) return give_up();
  say(Step::kPartFound, std::move(*named), shortened(lacked));
}

// Of the part, what these hashes stand for; another one or two that share half a hash do no harm.
// Nothing where that is too much.
std::optional<Bytes> Survey::name(crdt::Repository& repository, std::vector<std::uint32_t> wanted) {
  std::sort(wanted.begin(), wanted.end());
  Named named;
  named.head = ours_.head;
  for (std::size_t i = 0; i < hashes_.size(); ++i) {
    if (!std::binary_search(wanted.begin(), wanted.end(), short_of(hashes_[i]))) continue;
    const std::size_t from = i == 0 ? 0 : ends_[i - 1];
    const BytesView row = BytesView(names_).substr(from, ends_[i] - from);
    if (row.front() == kRecord) {
      named.records.emplace_back(row.substr(1));
      continue;
    }
    // One that was found damaged since gets a row of the log once it is healed.
    const std::string key(row.substr(1));
    const auto context = repository.context(key);
    if (!context) continue;
    crdt::VersionVector shared = unshared_.shared_context(key, *context, self_);
    if (!shared.empty()) named.documents.push_back({key, std::move(shared)});
  }
  // The teller answers what the finder named.
  Bytes encoded = encode(named, found_);
  if (!tells()) found_ = named;
  append(ours_, std::move(named));
  if (encoded.size() > kNamedBytesMax || too_much(ours_)) return std::nullopt;
  return encoded;
}

// --- what the peer says ---

Survey::Verdict Survey::hear_symbols(crdt::Repository& repository, BytesView encoded) {
  const auto symbols = crdt::decode_symbols(encoded, form());
  if (!symbols) return "it sent " + symbols.error().message;
  const bool enough = decoder_ && decoder_->done();
  if (tells() || !part_known_ || enough || early_.size() > kSymbolsMax) {
    return "it sent unrequested sketch symbols";
  }
  early_.insert(early_.end(), symbols->begin(), symbols->end());
  if (decoder_) find(repository);
  return std::nullopt;
}

Survey::Verdict Survey::hear_part(crdt::Repository& repository, const Compare& part) {
  crdt::ByteReader in(part.symbols);
  Bytes end(in.short_run(kRowBytesMax));
  if (in.bad()) return "it sent an invalid reconciliation range";
  if (tells() || part_known_ || (!end.empty() && end <= next_)) {
    return "it repeated a reconciliation range";
  }
  part_end_ = std::move(end);
  part_known_ = true;
  terms_.bare = part.step == Step::kBarePart;
  phase_ = Phase::kCollecting;
  return hear_symbols(repository, in.bytes(in.left()));
}

Survey::Verdict Survey::hear_names(const Compare& compare) {
  auto named = decode_named(compare.symbols, found_);
  if (!named) return named.error().message;
  if (tells()) found_ = *named;
  append(theirs_, std::move(*named));
  if (too_much(theirs_)) return "it sent too many names during set reconciliation";
  return std::nullopt;
}

Survey::Verdict Survey::take(Instant now, crdt::Repository& repository, const Compare& compare) {
  if (compare.round != terms_.round || ended()) return std::nullopt;
  // Others wait for whoever has names in memory: each part has its time, however much is said.
  if (!holds_names()) until_ = now + kEnds;
  const bool told = tells() && source_;
  if (compare.step == Step::kPartAll) {
    phase_ = Phase::kGivenUp;
  } else if (compare.step == Step::kPart || compare.step == Step::kBarePart) {
    return hear_part(repository, compare);
  } else if (compare.step == Step::kPartSymbols) {
    return hear_symbols(repository, compare.symbols);
  } else if (compare.step == Step::kPartMore && told) {
    if (source_->made() > 2 * kSymbolsMax) return "it requested too many sketch symbols";
    const std::uint64_t made = source_->made();
    const bool doubles = made < kSymbolsDoubled;
    const std::uint64_t more = doubles ? made : (made - kSymbolsDoubled / 2) / 8;
    say(Step::kPartSymbols, crdt::encode(source_->next(more), form()));
  } else if (compare.step == Step::kPartFound && told) {
    if (Verdict broken = hear_names(compare)) return broken;
    auto named = name(repository, compare.wanted);
    if (!named) {
      give_up();
      return std::nullopt;
    }
    say(Step::kPartNames, std::move(*named));
    end_part();
    until_ = now + kEnds;
  } else if (compare.step == Step::kPartNames && decoder_ && decoder_->done()) {
    if (Verdict broken = hear_names(compare)) return broken;
    end_part();
    until_ = now + kEnds;
  }
  return std::nullopt;
}

}  // namespace gossip
