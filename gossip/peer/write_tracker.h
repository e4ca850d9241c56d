// Answers which peers have stored the local writes, for write concerns and retention. Peer
// documents the methods of the same names.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/read_view.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/peer/status.h"
#include "gossip/receive/holder_query.h"
#include "gossip/roster/roster.h"

namespace gossip {

class WriteTracker {
 public:
  WriteTracker(const crdt::ReadView& repository, const Roster& roster, const LinkTable& links,
               const PeerTable& peers, const Topology& topology, const FailureDetector& detector,
               HolderQuery& query)
      : repository_(repository),
        roster_(roster),
        links_(links),
        peers_(peers),
        topology_(topology),
        detector_(detector),
        query_(query) {}

  [[nodiscard]] bool awaited(std::uint64_t seq) const;
  void inquire(crdt::Instant now, std::uint64_t seq);
  [[nodiscard]] std::vector<Holder> holders(std::uint64_t seq) const;
  [[nodiscard]] bool complete() const;
  [[nodiscard]] bool pushes_to_all() const;
  [[nodiscard]] std::vector<std::string> unconfirmed_peers(crdt::Instant now,
                                                           ReplicationCheck& check);

 private:
  // A joining peer counts only while it is linked.
  [[nodiscard]] bool counts(const RemotePeer& peer) const;
  [[nodiscard]] std::vector<std::string> unconfirmed_in_mesh(ReplicationCheck& check) const;
  [[nodiscard]] std::vector<std::string> unconfirmed_by_query(crdt::Instant now,
                                                              ReplicationCheck& check);

  const crdt::ReadView& repository_;
  const Roster& roster_;
  const LinkTable& links_;
  const PeerTable& peers_;
  const Topology& topology_;
  const FailureDetector& detector_;
  HolderQuery& query_;
};

}  // namespace gossip
