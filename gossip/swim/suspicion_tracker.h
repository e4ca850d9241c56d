// Starts and confirms suspicions, and declares a member dead when its suspicion times out.
//
// A member whose incarnation is unknown cannot be suspected. It is declared dead when it has had
// no link for the longest suspicion timeout.
#pragma once

#include <chrono>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/suspicion.h"

namespace gossip {

class SuspicionTracker {
 public:
  // The shortest timeout, in thousandths of a probe period: two periods, plus time for a message.
  // A process that stalls for two seconds, the longest expected pause, can still refute.
  static constexpr int kShortestPermille = 2'125;
  static constexpr int kLongestFactor = 6;  // Times the shortest timeout, as in Lifeguard.

  SuspicionTracker(MemberTable& table, Disseminator& disseminator,
                   std::chrono::milliseconds period);

  // Starts the wait for a first contact with every member.
  void start(crdt::Instant now);
  // Call this when a member with an unknown incarnation was added or has lost its link.
  void await_contact(crdt::Instant now);

  // This node has failed to reach the member. Starts or confirms a suspicion, and announces it.
  // `certain` selects the shortest timeout.
  void accuse(crdt::Instant now, MemberId id, bool certain);
  // Starts the suspicion that `update` states, and queues the update. REQUIRES a known member.
  void suspect(crdt::Instant now, const MembershipUpdate& update);

  void tick(crdt::Instant now);
  void postpone(crdt::SteadyClock::duration delay);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  void expire_suspicions(crdt::Instant now);
  void expire_silent_members(crdt::Instant now);

  MemberTable& table_;
  Disseminator& disseminator_;
  SuspicionLimits limits_;
  std::optional<crdt::Instant> contact_deadline_;  // The next check for silent members.
};

}  // namespace gossip
