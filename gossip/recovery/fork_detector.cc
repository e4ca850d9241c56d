#include "gossip/recovery/fork_detector.h"

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/document/fork.h"

namespace gossip {
namespace {

// Waiting requests per suspected document: one for each open offer, and as many for repairs.
constexpr std::size_t kWaitingRequestsMax = 2 * LogSender::kOffersMax;

// The answer contains the request's version vector, so that must fit in a document.
bool has_oversized_vector(const Want& want) {
  constexpr std::size_t kEntriesMax = crdt::Document::kBytesMax / crdt::Document::kEntryBytes;
  return std::ranges::any_of(want.documents, [](const DocumentVersion& document) {
    return document.version.entries().size() > kEntriesMax;
  });
}

}  // namespace

using crdt::Instant;

void ForkDetector::start(Instant now) {
  if (!started_at_) started_at_ = now;
}

ForkDetector::ResumeCheck ForkDetector::check_resume(Instant now, Link& link,
                                                     const Resume& resume) {
  State& state = states_[link.id];
  for (auto& [key, suspected] : state.suspects) suspected.requests.clear();
  // The cursor is evidence only until this link has carried local writes.
  const bool first = std::exchange(state.blocks_scan, false) || !link.resume_received;
  if (resume.cursor.epoch != self_.epoch || !first || forked_) return ResumeCheck::kConsistent;
  if (resume.cursor.seq > repository_.head()) return ResumeCheck::kForked;
  const std::string key = unacknowledged_.last_started_by(resume.cursor.seq);
  if (key.empty()) return ResumeCheck::kConsistent;
  state.blocks_scan = true;
  suspect(now, link, key).claimed = unacknowledged_.find(key)->first_counter;
  return ResumeCheck::kSuspected;
}

LinkResult ForkDetector::screen_request(Instant now, Link& link, const Want& want) {
  if (has_oversized_vector(want))
    return LinkError{"it sent a version vector with too many entries"};
  Want safe = want;
  std::erase_if(safe.documents, [&](const DocumentVersion& document) {
    const UnacknowledgedWrites::Entry* writes =
        forked_ ? nullptr : unacknowledged_.find(document.key);
    if (writes == nullptr || document.version.of(self_.epoch) <= writes->acknowledged_counter)
      return false;
    std::vector<DocumentVersion>& waiting = suspect(now, link, document.key).requests;
    if (waiting.size() < kWaitingRequestsMax) waiting.push_back(document);
    return true;
  });
  if (!answers_.enqueue(link, safe)) return LinkError{"it requested too many items"};
  return std::nullopt;
}

bool ForkDetector::proves_fork(const crdt::DocumentDelta& pushed) {
  const std::uint64_t claimed = pushed.delta.advance.of(self_.epoch);
  if (forked_ || claimed == 0) return false;
  const auto document = repository_.document(pushed.key);
  return document && claimed > (*document)->version().of(self_.epoch);
}

bool ForkDetector::proves_fork(const Link& link, const std::string& key,
                               const crdt::Fragment& fragment) {
  if (forked_) return false;
  const auto document = repository_.document(key);
  if (!document) return false;
  const crdt::ReplicaId self = self_.epoch;
  const auto& suspected = states_.get(link.id).suspects;
  const auto found = suspected.find(key);
  if (found != suspected.end() && fragment.version.of(self) < found->second.claimed) return true;
  const UnacknowledgedWrites::Entry* writes = unacknowledged_.find(key);
  const std::uint64_t common =
      writes == nullptr ? (*document)->version().of(self) : writes->acknowledged_counter;
  return crdt::forked(**document, fragment, self, std::max(common, fragment.requester.of(self)));
}

LinkResult ForkDetector::recover(Instant now, const Link& witness) {
  crdt::RecoveryState& recovery = repository_.recovery();
  const int factor = witness.store_key() == recovery.witness() ? kSameWitnessFactor : 1;
  if (!started_at_ || now - *started_at_ < factor * self_.config.epoch_age_min) {
    return LinkError{"it reported changes that this process never made"};
  }
  forked_ = true;
  std::map<std::string, std::uint64_t> common;
  for (const auto& [key, writes] : unacknowledged_.entries())
    common.emplace(key, writes.acknowledged_counter);
  const crdt::ReplicaId new_author{rng_.next() | 1};
  if (!common.empty()) recovery.reassign_writes(common, unacknowledged_.oldest_row(), new_author);
  unacknowledged_ = {};
  recovery.record_rollback(witness.store_key());
  recovery.request_new_epoch();
  const std::string finding = "this machine was restored from a memory snapshot, or " +
                              witness.name +
                              " is faulty: it has changes by this process that are missing here";
  if (recovery.catching_up().empty()) recovery.set_catching_up(finding);
  announcer_.announce_now(now);
  output_.warn(finding + "; keeping recent writes and starting a new epoch",
               NoticeCode::kVmRollback);
  return std::nullopt;
}

void ForkDetector::clear(Link& link, const std::string& key) {
  State& state = states_[link.id];
  const auto cleared = state.suspects.extract(key);
  if (cleared.empty()) return;
  std::ignore = answers_.enqueue(link, {cleared.mapped().requests, {}});
  if (!state.suspects.empty()) return;
  state.expires_at.reset();
  if (!std::exchange(state.blocks_scan, false)) return;
  unacknowledged_.acknowledge_up_to(link.resume_received->cursor.seq);
  offers_.start_scan(link);
}

void ForkDetector::repeat_requests(Link& link) {
  for (const auto& [key, suspected] : states_.get(link.id).suspects) request(link, key);
}

void ForkDetector::tick(Instant now, Link& link) {
  const State& state = states_.get(link.id);
  if (!state.expires_at || now < *state.expires_at) return;
  while (!state.suspects.empty()) {
    const std::string key = state.suspects.begin()->first;
    clear(link, key);
  }
}

std::optional<Instant> ForkDetector::wake_at() const {
  std::optional<Instant> earliest;
  for (const auto& [id, state] : states_) crdt::keep_earliest(earliest, state.expires_at);
  return earliest;
}

ForkDetector::Suspect& ForkDetector::suspect(Instant now, Link& link, const std::string& key) {
  State& state = states_[link.id];
  if (!state.expires_at) state.expires_at = now + kSuspectFor;
  const auto [entry, added] = state.suspects.try_emplace(key);
  if (added) request(link, key);
  return entry->second;
}

// The vector omits the peer's epoch. Otherwise both peers could suspect a fork and wait.
void ForkDetector::request(Link& link, const std::string& key) {
  crdt::VersionVector common;
  const UnacknowledgedWrites::Entry* writes = unacknowledged_.find(key);
  if (writes != nullptr && writes->acknowledged_counter > 0)
    common.advance(self_.epoch, writes->acknowledged_counter);
  link.send(Want{{{key, std::move(common)}}, {}});
}

void report_fork_witness(const crdt::RecoveryState& recovery, const PeerTable& peers,
                         Refusals& refusals) {
  for (const auto& [key, peer] : peers.all()) {
    if (view_of(key.bytes) != recovery.witness()) continue;
    refusals.record(peer.config.name +
                    " reported changes by this peer that were missing here, so a new epoch began; "
                    "unless this machine was restored from a snapshot, that peer is faulty");
  }
}

}  // namespace gossip
