#include "gossip/swim/suspicion_tracker.h"

#include <algorithm>
#include <vector>

#include "crdt/base/deadline.h"

namespace gossip {

using crdt::Instant;

SuspicionTracker::SuspicionTracker(MemberTable& table, Disseminator& disseminator,
                                   std::chrono::milliseconds period)
    : table_(table), disseminator_(disseminator) {
  limits_.shortest = period * kShortestPermille / 1000;
  limits_.longest = kLongestFactor * limits_.shortest;
}

void SuspicionTracker::start(Instant now) {
  for (const auto& [id, member] : table_.all()) table_.find(id)->since = now;
  contact_deadline_ = now + limits_.longest;
}

void SuspicionTracker::await_contact(Instant now) {
  if (!contact_deadline_) contact_deadline_ = now + limits_.longest;
}

void SuspicionTracker::accuse(Instant now, MemberId id, bool certain) {
  if (!table_.probeable(id)) return;
  const MemberId self = table_.self().id;
  const MembershipUpdate update{id, table_.find(id)->incarnation, Liveness::kSuspect, self};
  const auto suspicion = table_.suspicions().find(id);
  if (suspicion == table_.suspicions().end()) {
    suspect(now, update);
    disseminator_.broadcast({update});
  } else if (suspicion->second.confirm(self)) {
    disseminator_.enqueue(now, update);
    disseminator_.broadcast({update});
  }
  if (certain) table_.suspicions().at(id).set_certain();
}

void SuspicionTracker::suspect(Instant now, const MembershipUpdate& update) {
  table_.set_state(now, update.member, update.incarnation, Liveness::kSuspect);
  // Only linked members other than the suspect and the accuser can confirm. If there are none,
  // the shortest timeout applies.
  std::size_t excluded = 0;
  for (const MemberId id : {update.member, update.by}) {
    const RemoteMember* member = table_.find(id);
    if (member != nullptr && member->linked) ++excluded;
  }
  const std::size_t expected = table_.linked_count() - std::min(table_.linked_count(), excluded);
  table_.suspicions().insert_or_assign(update.member, Suspicion(now, update.by, expected));
  disseminator_.enqueue(now, update);
}

void SuspicionTracker::tick(Instant now) {
  expire_suspicions(now);
  expire_silent_members(now);
}

void SuspicionTracker::postpone(crdt::SteadyClock::duration delay) {
  for (auto& [id, suspicion] : table_.suspicions()) suspicion.postpone(delay);
  if (contact_deadline_) *contact_deadline_ += delay;
}

std::optional<Instant> SuspicionTracker::wake_at() const {
  std::optional<Instant> earliest = contact_deadline_;
  for (const auto& [id, suspicion] : table_.suspicions()) {
    crdt::keep_earliest(earliest, suspicion.ends(limits_));
  }
  return earliest;
}

void SuspicionTracker::expire_suspicions(Instant now) {
  std::vector<MemberId> expired;
  for (const auto& [id, suspicion] : table_.suspicions()) {
    if (suspicion.ends(limits_) <= now) expired.push_back(id);
  }
  for (const MemberId id : expired) {
    table_.set_state(now, id, table_.find(id)->incarnation, Liveness::kDead);
    disseminator_.enqueue(now, table_.update_about(id));
  }
}

void SuspicionTracker::expire_silent_members(Instant now) {
  if (!contact_deadline_ || *contact_deadline_ > now) return;
  contact_deadline_.reset();
  for (const auto& [id, member] : table_.all()) {
    if (member.incarnation > 0 || member.linked || member.state == Liveness::kDead) continue;
    const Instant deadline = member.since + limits_.longest;
    if (deadline <= now) {
      table_.set_state(now, id, 0, Liveness::kDead);
    } else {
      crdt::keep_earliest(contact_deadline_, deadline);
    }
  }
}

}  // namespace gossip
