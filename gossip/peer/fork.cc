// Peer's half that finds out that this machine's memory was put back while it ran: peers hold
// changes under its dots that it knows nothing of, or as others (gossip/sync/unshared.h).
#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "crdt/document/fork.h"
#include "gossip/peer/peer.h"

namespace gossip {

using crdt::Instant;

namespace {

// A document's way there and back over a slow link. Who answers everything but this is told all the
// same: it holds up nobody.
constexpr std::chrono::seconds kDoubtMax{5};

// Times Config::run_min: for so long the peer on whose word a run began cannot end it, too. Any
// other can, should the machine really be put back again.
constexpr int kSameWitnessAfter = 10;

}  // namespace

bool Peer::knows_unshared(const DocumentContext& theirs) const {
  if (went_back_) return false;
  const Unshared::Part* part = unshared_.find(theirs.key);
  return part != nullptr && theirs.context.of(self_) > part->behind;
}

Link::Doubt& Peer::doubt(Instant now, Link& link, const std::string& key) {
  if (!link.doubted_until) link.doubted_until = now + kDoubtMax;
  const auto [doubted, is_new] = link.doubted.try_emplace(key);
  if (is_new) ask_for_doubted(link, key);
  return doubted->second;
}

// With a context that names nothing of the peer's own: it may doubt what this side knows of that,
// and both would wait.
void Peer::ask_for_doubted(Link& link, const std::string& key) {
  crdt::VersionVector own;
  const Unshared::Part* part = unshared_.find(key);
  if (part != nullptr && part->behind > 0) own.advance(self_, part->behind);
  send(link, Want{{{key, std::move(own)}}, {}});
}

// The peer has said what it holds of `key`, and it was no other than what is here.
void Peer::believe(Link& link, const std::string& key) {
  const auto found = link.doubted.find(key);
  if (found == link.doubted.end()) return;
  const Link::Doubt doubt = std::move(found->second);
  link.doubted.erase(found);
  std::ignore = link.answers.add({doubt.wants, {}});
  if (!link.doubted.empty()) return;
  link.doubted_until.reset();
  if (!std::exchange(link.held, false)) return;
  unshared_.shared_up_to(link.heard->cursor.seq);
  scan_by_log(link);
}

void Peer::believe_all(Link& link) {
  while (!link.doubted.empty()) {
    const std::string key = link.doubted.begin()->first;
    believe(link, key);
  }
}

crdt::VersionVector Peer::shared_context(const std::string& key,
                                         const crdt::VersionVector& context) const {
  return unshared_.shared_context(key, context, self_);
}

// Whether what the peer holds of `key` is of another history than this one.
bool Peer::contradicts(const Link& link, const std::string& key, const crdt::Fragment& fragment) {
  const auto document = repository_.document(key);
  if (!document) return false;
  const auto doubt = link.doubted.find(key);
  const std::uint64_t known = fragment.context.of(self_);
  if (doubt != link.doubted.end() && known < doubt->second.claimed) return true;
  const Unshared::Part* part = unshared_.find(key);
  const std::uint64_t behind = part == nullptr ? (*document)->context().of(self_) : part->behind;
  return crdt::forked(**document, fragment, self_, std::max(behind, fragment.asker.of(self_)));
}

// Nothing here can tell whether it lied. Operators can: they know what they have put back.
void Peer::name_witness() {
  for (const auto& [key, target] : targets_) {
    if (view_of(key.bytes) != repository_.witness()) continue;
    count_refusal(target.config.name +
                  " reported changes by this peer that were missing here, so a new epoch began; "
                  "unless this machine was restored from a snapshot, that peer is faulty");
  }
}

// What this process wrote since nobody has: it goes under another id, as if somebody else had
// written it on a store that was rolled back. The run that begins then fetches what is missing.
Peer::Verdict Peer::went_back(Instant now, const Link& link) {
  const int times = key_of(link) == repository_.witness() ? kSameWitnessAfter : 1;
  if (!began_ || now - *began_ < times * config_.run_min) {
    return "it reported changes that this process never made";
  }
  went_back_ = true;
  std::map<std::string, std::uint64_t> behind;
  for (const auto& [key, part] : unshared_.parts()) behind.emplace(key, part.behind);
  const crdt::ReplicaId anew{rng_.next() | 1};
  if (!behind.empty()) repository_.ascribe(behind, unshared_.since(), anew);
  unshared_ = {};
  repository_.disown_run(key_of(link));
  repository_.want_new_run();
  const std::string found = "this machine was restored from a memory snapshot, or " + link.name +
                            " is faulty: it has changes by this process that are missing here";
  repository_.set_catching_up(found);
  announce_standing();
  note(Severity::kWarning, found + "; keeping recent writes and starting a new epoch");
  return std::nullopt;
}

}  // namespace gossip
