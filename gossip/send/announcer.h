// Sends Linked messages, which describe this node's links and catch-up state, and acknowledgements.
#pragma once

#include "crdt/base/instant.h"
#include "crdt/repository/recovery_state.h"
#include "gossip/cluster/peer_profiles.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/protocol/config.h"
#include "gossip/send/broadcast_tree.h"

namespace gossip {

class Announcer {
 public:
  Announcer(const Config& config, const crdt::RecoveryState& recovery, LinkTable& links,
            const Topology& topology, const BroadcastTree& tree, const PeerProfiles& profiles)
      : config_(config),
        recovery_(recovery),
        links_(links),
        topology_(topology),
        tree_(tree),
        profiles_(profiles) {}

  void on_established(crdt::Instant now, Link& link);
  // Call this when an established link was added or closed.
  void on_links_changed();

  // Queues the current state on all links, ahead of later messages.
  void announce_now(crdt::Instant now);
  // The same, but the message may wait for Config::ack_delay.
  void announce_later();
  // Queues the link's delayed messages if they are due.
  void end_batch(crdt::Instant now, Link& link);

 private:
  [[nodiscard]] Linked state_for(crdt::Instant now, const Link& link) const;

  const Config& config_;
  const crdt::RecoveryState& recovery_;
  LinkTable& links_;
  const Topology& topology_;
  const BroadcastTree& tree_;
  const PeerProfiles& profiles_;
};

}  // namespace gossip
