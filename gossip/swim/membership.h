// Determines which members are alive, using SWIM (Das, Gupta, Motivala 2002) with the Lifeguard
// extensions (arXiv 1707.00788). It performs no I/O: the caller reports link events and messages,
// calls tick() at wake_at(), and performs take_output().
//
// In each period, this node probes one member, first directly and then through others. A member
// that does not answer becomes suspect, and is declared dead unless it refutes the suspicion in
// time by raising its incarnation. A responsive member is therefore considered dead only until it
// has learned of that and refuted it.
//
// This class only routes events to its components and runs them in a fixed order.
// docs/design/replication.md lists them.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/probe_order.h"
#include "gossip/swim/probe_relay.h"
#include "gossip/swim/prober.h"
#include "gossip/swim/suspicion_tracker.h"
#include "gossip/swim/update_receiver.h"
#include "gossip/swim/view_exchange.h"

namespace gossip {

struct MembershipOutput {
  std::vector<SwimSend> sends;
  std::vector<MemberId> changed;  // Members whose Liveness has changed.
  // Linked members that others know under a newer incarnation. Their links may be stale.
  std::vector<MemberId> to_ping;
  std::vector<MemberId> violators;  // The sender of each rejected incarnation.
};

class Membership {
 public:
  // The default probe period. All members must know of a crash within 5 s, which allows two periods
  // until a probe, one for the probe, and the shortest suspicion. A node then sends about 300
  // bytes a second.
  static constexpr std::chrono::milliseconds kPeriod{800};
  // A tick that is later than this shows that this process was stalled.
  static constexpr std::chrono::milliseconds kLateMax{200};
  // The incarnation numbers reserved for each start of a process. Every refutation uses one.
  static constexpr std::uint64_t kStartStep = 1 << 10;

  // `incarnation` must be greater than all earlier ones of this member. Timers start at the first
  // tick(), which is due at once.
  Membership(MemberId self, std::uint64_t incarnation, const crdt::Rng::Seed& seed,
             std::chrono::milliseconds period = kPeriod);
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  void add(crdt::Instant now, MemberId id);
  void remove(MemberId id);
  // Announces whether this node is ready to own work.
  void set_ready(crdt::Instant now, bool ready);
  // Records the features of this node, or those that a linked member announced itself.
  void set_features(MemberId id, const FeatureVersions& features) {
    table_.features().set(id, features);
  }
  void set_sparse(bool sparse) { table_.self().sparse = sparse; }

  void link_up(crdt::Instant now, MemberId id);
  // If `needed`, the member should have a link, and is probed next.
  void link_down(crdt::Instant now, MemberId id, bool needed = true);
  // The member's link was lost, and the first attempt to dial it has failed.
  void unreachable(crdt::Instant now, MemberId id);
  void on_message(crdt::Instant now, MemberId from, const Swim& message);
  void tick(crdt::Instant now);

  [[nodiscard]] MembershipOutput take_output();
  [[nodiscard]] crdt::Instant wake_at() const;
  [[nodiscard]] const MemberTable& table() const { return table_; }
  [[nodiscard]] const RoundTrips& round_trips() const { return prober_.round_trips(); }

 private:
  void start(crdt::Instant now);
  void on_stall(crdt::SteadyClock::duration delay);

  // Each component depends only on those above it.
  crdt::Rng rng_;
  MemberTable table_;
  Disseminator disseminator_;
  SuspicionTracker suspicions_;
  ProbeOrder order_;
  Prober prober_;
  ProbeRelay relay_;
  UpdateReceiver updates_;
  ViewExchange views_;
  bool started_ = false;
};

}  // namespace gossip
