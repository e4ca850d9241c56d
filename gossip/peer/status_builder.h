// Collects what the components know about each peer, for operators.
#pragma once

#include <cstdint>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/cursor_table.h"
#include "crdt/repository/read_view.h"
#include "gossip/cluster/dialer.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_profiles.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/refusals.h"
#include "gossip/peer/status.h"
#include "gossip/roster/roster.h"

namespace gossip {

class StatusBuilder {
 public:
  StatusBuilder(crdt::ReadView& repository, const crdt::CursorTable& stored_cursors,
                const Roster& roster, const PeerTable& peers, const Dialer& dialer,
                const FailureDetector& detector, const PeerProfiles& profiles,
                const Refusals& refusals)
      : repository_(repository),
        stored_cursors_(stored_cursors),
        roster_(roster),
        peers_(peers),
        dialer_(dialer),
        detector_(detector),
        profiles_(profiles),
        refusals_(refusals) {}

  // Sorted by name.
  [[nodiscard]] std::vector<PeerStatus> build(crdt::Instant now) const;

 private:
  [[nodiscard]] PeerStatus status_of(crdt::Instant now, const RemotePeer& peer) const;
  void add_link(const Link& link, PeerStatus& status) const;
  [[nodiscard]] std::uint64_t cursor_for(const RemotePeer& peer) const;

  crdt::ReadView& repository_;
  const crdt::CursorTable& stored_cursors_;
  const Roster& roster_;
  const PeerTable& peers_;
  const Dialer& dialer_;
  const FailureDetector& detector_;
  const PeerProfiles& profiles_;
  const Refusals& refusals_;
};

}  // namespace gossip
