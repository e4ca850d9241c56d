// Merges what other members report into the member table, and refutes suspicions of this node.
//
// Rules:
// 1. A report that a linked member is dead only shortens its suspicion timeout.
// 2. What a member states on its own link overrides what others report about it.
// 3. An incarnation that exceeds the known one by more than MemberTable::kJumpMax is a protocol
//    violation, and is ignored.
// 4. A member's first message on a link is exempt from rule 3, because it may have had to refute
//    faulty peers many times. This node accepts that incarnation, but does not relay it.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/probe_order.h"
#include "gossip/swim/prober.h"
#include "gossip/swim/suspicion_tracker.h"

namespace gossip {

class UpdateReceiver {
 public:
  // Faulty peers need 2^32 jumps of MemberTable::kJumpMax to drive a member this far.
  static constexpr std::uint64_t kIncarnationMax = std::uint64_t{1} << 62;

  UpdateReceiver(MemberTable& table, Disseminator& disseminator, SuspicionTracker& suspicions,
                 ProbeOrder& order, Prober& prober)
      : table_(table),
        disseminator_(disseminator),
        suspicions_(suspicions),
        order_(order),
        prober_(prober) {}

  // Applies the sender's own state and the updates in a message of any kind. Returns false if the
  // sender is not linked or its incarnation is invalid. The caller must then ignore the message.
  [[nodiscard]] bool on_message(crdt::Instant now, MemberId from, const Swim& message);
  // Raises this node's incarnation to `incarnation` + 1, and announces it.
  void refute(crdt::Instant now, std::uint64_t incarnation);

  // See MembershipOutput.
  [[nodiscard]] std::vector<MemberId> take_to_ping() { return std::exchange(to_ping_, {}); }
  [[nodiscard]] std::vector<MemberId> take_violators() { return std::exchange(violators_, {}); }

 private:
  void on_sender_state(crdt::Instant now, MemberId from, RemoteMember& sender, const Swim& message);
  void on_update(crdt::Instant now, MemberId from, const MembershipUpdate& update);
  void on_update_about_self(crdt::Instant now, MemberId from, const MembershipUpdate& update);
  void on_accusation(crdt::Instant now, const RemoteMember& member, const MembershipUpdate& update);
  void learn_features(crdt::Instant now, const RemoteMember& member,
                      const MembershipUpdate& update);

  MemberTable& table_;
  Disseminator& disseminator_;
  SuspicionTracker& suspicions_;
  ProbeOrder& order_;
  Prober& prober_;
  std::vector<MemberId> to_ping_;
  std::vector<MemberId> violators_;
};

}  // namespace gossip
