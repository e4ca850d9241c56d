#include "gossip/sync/anti_entropy_checker.h"

#include <algorithm>
#include <numeric>

#include "crdt/document/version_hash.h"
#include "gossip/protocol/compare_wire.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

using crdt::Instant;
using Step = Compare::Step;

static_assert(crdt::kDigestParts <= Compare::kNumbersMax && crdt::kDigestParts <= 64);

bool in_mask(std::uint64_t mask, crdt::BytesView key) {
  return (mask >> crdt::digest_part_of(key) & 1) != 0;
}

}  // namespace

void AntiEntropyChecker::begin(Instant now, std::vector<LinkId> links) {
  waiting_links_ = std::move(links);
  next(now);
}

void AntiEntropyChecker::next(Instant now) {
  if (session_ || waiting_links_.empty()) return;
  session_ = Session();
  session_->link = waiting_links_.back();
  waiting_links_.pop_back();
  session_->is_initiator = true;
  session_->round = ++round_;
  send_digests(now);
}

void AntiEntropyChecker::send_digests(Instant now) {
  session_->try_at.reset();
  session_->deadline = now + kReplyTimeout;
  if (!scrub_.counted()) {
    busy_ = true;
    return end(now);
  }
  Compare question;
  if (++session_->tries < kTries) {
    question.step = Step::kTotal;
    question.numbers = {repository_.digest().hash};
  } else {
    question.step = Step::kSums;
    question.numbers = {scrub_.digest_parts().begin(), scrub_.digest_parts().end()};
  }
  send(std::move(question));
}

void AntiEntropyChecker::end(Instant now) {
  session_.reset();
  scrub_requested_ = false;
  next(now);
}

void AntiEntropyChecker::tick(Instant now) {
  if (!session_) return;
  if (session_->deadline <= now) return end(now);
  if (session_->try_at && *session_->try_at <= now) send_digests(now);
}

void AntiEntropyChecker::on_closed(Instant now, LinkId link) {
  std::erase(waiting_links_, link);
  if (session_ && session_->link == link) end(now);
}

std::optional<Instant> AntiEntropyChecker::wake_at() const {
  if (!session_) return std::nullopt;
  return session_->try_at ? std::min(*session_->try_at, session_->deadline) : session_->deadline;
}

void AntiEntropyChecker::send(Compare compare) {
  compare.round = session_->round;
  messages_.emplace_back(session_->link, std::move(compare));
}

void AntiEntropyChecker::answer(LinkId link, std::uint32_t round, Step step) {
  Compare compare;
  compare.step = step;
  compare.round = round;
  messages_.emplace_back(link, std::move(compare));
}

// --- Scrub ---

// A scrub that was already running does not count, because it has passed some items.
bool AntiEntropyChecker::scrubbing() const {
  return session_ && !scrub_requested_ &&
         (session_->phase == Phase::kCollecting || session_->phase == Phase::kFindingNames);
}

void AntiEntropyChecker::start_scrub(Instant now, Phase phase) {
  session_->phase = phase;
  session_->scrub_started_at = now;
  session_->deadline = now + kScrubTimeout;
  scrub_requested_ = true;
}

void AntiEntropyChecker::find_names(Instant now) {
  session_->names.step = Step::kNames;
  start_scrub(now, Phase::kFindingNames);
}

void AntiEntropyChecker::on_item(const crdt::DigestItem& item) {
  if (!in_mask(session_->mask, item.key)) return;
  if (session_->phase == Phase::kCollecting) {
    session_->items.push_back(item.hash);
    return;
  }
  if (!session_->wanted.contains(short_hash(item.hash))) return;
  if (item.document != nullptr) {
    session_->names.documents.push_back(
        {std::string(item.key), crdt::version_hash(item.document->version())});
  } else {
    session_->names.records.emplace_back(item.key);
  }
  send_names(Compare::kNamesMax);
}

void AntiEntropyChecker::send_names(std::size_t at_least) {
  Compare& names = session_->names;
  if (names.documents.size() + names.records.size() < at_least) return;
  Compare message = std::exchange(names, {});
  names.step = Step::kNames;
  send(std::move(message));
}

void AntiEntropyChecker::on_scrub_finished(Instant now) {
  Session& session = *session_;
  const Phase done = std::exchange(session.phase, Phase::kExchanging);
  session.deadline = now + kReplyTimeout + kSlowPeerFactor * (now - session.scrub_started_at);
  if (done == Phase::kFindingNames) {
    send_names(1);
    Compare last;
    last.step = session.is_initiator ? Step::kDone : Step::kFound;
    last.wanted = std::exchange(session.remote_only, {});
    send(std::move(last));
    if (session.is_initiator) end(now);
  } else if (session.is_initiator) {
    session.source.emplace(std::exchange(session.items, {}));
    send_symbols();
  } else {
    session.decoder.emplace(std::exchange(session.items, {}));
    take_symbols(now);
  }
}

// --- Sketch ---

void AntiEntropyChecker::send_symbols() {
  crdt::SymbolSource& source = *session_->source;
  Compare compare;
  compare.step = Step::kSymbols;
  const std::size_t more = std::max<std::size_t>(kSymbolsFirst, source.made() / 8);
  compare.symbols = crdt::encode(source.next(more));
  send(std::move(compare));
}

void AntiEntropyChecker::take_symbols(Instant now) {
  if (session_->early_symbols.empty()) return;  // The symbols have not arrived yet.
  crdt::SetDecoder& decoder = *session_->decoder;
  decoder.take(std::exchange(session_->early_symbols, {}));
  if (!decoder.done()) {
    if (decoder.symbols() >= kSymbolsMax) return give_up(now);
    return answer(session_->link, session_->round, Step::kMore);
  }
  const auto& theirs = decoder.only_theirs();
  const auto& ours = decoder.only_ours();
  if (theirs.size() > Compare::kDifferencesMax || ours.size() > Compare::kDifferencesMax)
    return give_up(now);
  ++counts_.differed;
  session_->remote_only = short_hashes(theirs);
  for (const std::uint32_t hash : short_hashes(ours)) session_->wanted.insert(hash);
  session_->decoder.reset();
  find_names(now);
}

void AntiEntropyChecker::give_up(Instant now) {
  ++counts_.differed;
  answer(session_->link, session_->round, Step::kAll);
  rescans_.push_back(session_->link);
  end(now);
}

// --- Incoming messages ---

// Selects the parts that differ, but only as many as fit in kItemsMax. The selection rotates with
// the round, so later checks cover the rest.
std::uint64_t AntiEntropyChecker::mask_of(const Compare& sums) const {
  const crdt::StoreDigest& digest = repository_.digest();
  const std::uint64_t each = (digest.documents + digest.records) / crdt::kDigestParts + 1;
  std::uint64_t room = std::max<std::uint64_t>(1, kItemsMax / each);
  std::uint64_t mask = 0;
  for (std::size_t i = 0; i < crdt::kDigestParts && room > 0; ++i) {
    const std::size_t part = (i + sums.round) % crdt::kDigestParts;
    if (sums.numbers.at(part) == scrub_.digest_parts().at(part)) continue;
    mask |= std::uint64_t{1} << part;
    --room;
  }
  return mask;
}

AntiEntropyChecker::ProtocolError AntiEntropyChecker::on_digests(Instant now, LinkId link,
                                                                 const Compare& compare) {
  const bool sums = compare.step == Step::kSums;
  if (compare.numbers.size() != (sums ? crdt::kDigestParts : 1))
    return "it sent the wrong number of digests";
  if (!scrub_.counted()) {
    answer(link, compare.round, Step::kBusy);
    return std::nullopt;
  }
  const std::uint64_t total =
      std::accumulate(compare.numbers.begin(), compare.numbers.end(), std::uint64_t{0});
  if (total == repository_.digest().hash) {
    ++counts_.same;
    answer(link, compare.round, Step::kSame);
    return std::nullopt;
  }
  if (!sums) {
    answer(link, compare.round, Step::kUnequal);
    return std::nullopt;
  }
  if (session_ && session_->link == link && !session_->is_initiator)
    session_.reset();  // The peer has restarted.
  const std::uint64_t mask = mask_of(compare);
  if (session_ || mask == 0) {
    answer(link, compare.round, Step::kBusy);
    return std::nullopt;
  }
  session_ = Session();
  session_->link = link;
  session_->round = compare.round;
  session_->mask = mask;
  Compare message;
  message.step = Step::kMask;
  message.numbers = {mask};
  send(std::move(message));
  start_scrub(now, Phase::kCollecting);
  return std::nullopt;
}

AntiEntropyChecker::ProtocolError AntiEntropyChecker::on_digest_reply(Instant now,
                                                                      const Compare& compare) {
  Session& session = *session_;
  switch (compare.step) {
    case Step::kSame:
      ++counts_.same;
      end(now);
      break;
    case Step::kUnequal:
      session.try_at = now + kTryAfter;
      break;
    case Step::kMask:
      if (compare.numbers.size() != 1 || compare.numbers.front() == 0)
        return "it sent an empty comparison mask";
      session.mask = compare.numbers.front();
      start_scrub(now, Phase::kCollecting);
      break;
    default:
      busy_ = true;
      end(now);
      break;
  }
  return std::nullopt;
}

AntiEntropyChecker::ProtocolError AntiEntropyChecker::on_symbols(Instant now,
                                                                 const Compare& compare) {
  auto symbols = crdt::decode_symbols(compare.symbols);
  if (!symbols) return "it sent " + symbols.error().message;
  Session& session = *session_;
  const bool awaited = session.phase == Phase::kCollecting || session.decoder;
  if (session.is_initiator || !awaited || session.early_symbols.size() > kSymbolsMax)
    return "it sent unrequested sketch symbols";
  session.early_symbols.insert(session.early_symbols.end(), symbols->begin(), symbols->end());
  if (session.decoder) take_symbols(now);
  return std::nullopt;
}

AntiEntropyChecker::ProtocolError AntiEntropyChecker::on_message(Instant now, LinkId link,
                                                                 const Compare& compare,
                                                                 bool& accepted) {
  accepted = false;
  if (compare.step == Step::kTotal || compare.step == Step::kSums) {
    return on_digests(now, link, compare);
  }
  // Any other link or round belongs to an abandoned check.
  if (!session_ || session_->link != link || session_->round != compare.round) return std::nullopt;
  Session& session = *session_;
  if (session.is_initiator && session.phase == Phase::kComparingDigests)
    return on_digest_reply(now, compare);
  if (compare.step == Step::kSymbols) return on_symbols(now, compare);
  if (compare.step == Step::kAll && !session.source)
    return "it abandoned a sketch that it never received";
  if (compare.step == Step::kAll || compare.step == Step::kBusy) {
    if (compare.step == Step::kAll) rescans_.push_back(link);
    if (compare.step == Step::kAll) ++counts_.differed;
    end(now);
  } else if (session.phase == Phase::kExchanging && compare.step == Step::kMore && session.source) {
    if (session.source->made() > 2 * kSymbolsMax) return "it requested too many sketch symbols";
    send_symbols();
  } else if (session.phase == Phase::kExchanging && compare.step == Step::kNames) {
    session.names_received += compare.documents.size() + compare.records.size();
    accepted = session.names_received <= 2 * Compare::kDifferencesMax;
  } else if (session.phase == Phase::kExchanging && compare.step == Step::kFound &&
             session.source) {
    ++counts_.differed;
    session.source.reset();
    session.wanted = {compare.wanted.begin(), compare.wanted.end()};
    find_names(now);
  } else if (session.phase == Phase::kExchanging && compare.step == Step::kDone &&
             !session.is_initiator) {
    end(now);
  }
  return std::nullopt;
}

}  // namespace gossip
