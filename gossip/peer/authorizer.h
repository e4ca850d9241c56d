// Decides whether a handshake may continue once the remote node has proven its key.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/seed_finder.h"
#include "gossip/cluster/unknown_peers.h"
#include "gossip/peer/roster_follower.h"
#include "gossip/send/roster_sync.h"

namespace gossip {

class Authorizer {
 public:
  struct Connection {
    std::string address;                // The dialled address. Empty for an accepted connection.
    std::optional<PublicKey> expected;  // The peer that was dialled. Absent for a seed dial too.
  };

  Authorizer(const PeerTable& peers, const FailureDetector& detector, SeedFinder& seeds,
             UnknownPeers& unknown, RosterSync& roster, RosterFollower& follower)
      : peers_(peers),
        detector_(detector),
        seeds_(seeds),
        unknown_(unknown),
        roster_(roster),
        follower_(follower) {}

  // Sets the time for the following calls of allows(), which the channel makes while it reads.
  void set_time(crdt::Instant now, crdt::WallTime wall) {
    now_ = now;
    wall_ = wall;
  }

  // `payload` is the remote node's handshake payload. It may introduce a new member. A removed peer
  // that dials this node is allowed, so that it can be notified of its removal.
  [[nodiscard]] bool allows(const Connection& connection, const PublicKey& key,
                            crdt::BytesView payload);

 private:
  const PeerTable& peers_;
  const FailureDetector& detector_;
  SeedFinder& seeds_;
  UnknownPeers& unknown_;
  RosterSync& roster_;
  RosterFollower& follower_;
  crdt::Instant now_{};
  crdt::WallTime wall_;
};

}  // namespace gossip
