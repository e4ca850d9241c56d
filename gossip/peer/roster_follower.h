// Adds and removes peers as the configuration and the roster require.
#pragma once

#include <cstdint>

#include "crdt/base/instant.h"
#include "gossip/cluster/dialer.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/seed_finder.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/peer/link_supervisor.h"
#include "gossip/protocol/output.h"
#include "gossip/recovery/repairer.h"
#include "gossip/roster/roster.h"

namespace gossip {

class RosterFollower {
 public:
  RosterFollower(const LocalNode& self, const Roster& roster, LinkTable& links, PeerTable& peers,
                 Dialer& dialer, FailureDetector& detector, SeedFinder& seeds, Repairer& repairer,
                 LinkSupervisor& supervisor, Output& output)
      : self_(self),
        roster_(roster),
        links_(links),
        peers_(peers),
        dialer_(dialer),
        detector_(detector),
        seeds_(seeds),
        repairer_(repairer),
        supervisor_(supervisor),
        output_(output) {}

  // Adds Config::peers. Call it once, before the other methods.
  void add_configured();
  // Adds new members, and updates the names and addresses of the others.
  void apply_additions(crdt::Instant now);
  // Closes the links of removed members and forgets them. If this node was removed, that applies to
  // all peers. Call it after the links were flushed, so that a removed peer receives the entry.
  void apply_removals(crdt::Instant now);

 private:
  void add(crdt::Instant now, const PeerConfig& peer);
  void close_removed_links(crdt::Instant now, bool self_removed);

  const LocalNode& self_;
  const Roster& roster_;
  LinkTable& links_;
  PeerTable& peers_;
  Dialer& dialer_;
  FailureDetector& detector_;
  SeedFinder& seeds_;
  Repairer& repairer_;
  LinkSupervisor& supervisor_;
  Output& output_;
  std::uint64_t additions_revision_ = 0;  // The roster revision that apply_additions() has seen.
  std::uint64_t removals_revision_ = 0;   // The roster revision that apply_removals() has seen.
};

}  // namespace gossip
