// Detects that the store was rolled back while the process was down, and decides when a store that
// is catching up is complete again. The flag itself is stored: RecoveryState::catching_up().
#pragma once

#include <cstdint>

#include "crdt/base/instant.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/recovery_state.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/roster.h"
#include "gossip/send/announcer.h"

namespace gossip {

class CatchUpState {
 public:
  CatchUpState(crdt::ReadView& repository, crdt::RecoveryState& recovery, const LinkTable& links,
               const PeerTable& peers, const Roster& roster, Announcer& announcer, Output& output)
      : repository_(repository),
        recovery_(recovery),
        links_(links),
        peers_(peers),
        roster_(roster),
        announcer_(announcer),
        output_(output),
        restored_(!recovery.catching_up().empty()) {}

  // Starts catching up if the peer's cursor refers to log rows that this store has lost.
  void check_cursor(crdt::Instant now, const Link& link, const crdt::Cursor& cursor);

  // Ends the catch-up once this store has the data of one complete peer, or of all neighbors.
  void update(crdt::Instant now);

  // Whether this store has all data of some linked peer that is neither joining nor catching up.
  [[nodiscard]] bool has_complete_source() const;
  [[nodiscard]] std::uint64_t rollbacks_found() const { return rollbacks_found_; }

 private:
  crdt::ReadView& repository_;
  crdt::RecoveryState& recovery_;
  const LinkTable& links_;
  const PeerTable& peers_;
  const Roster& roster_;
  Announcer& announcer_;
  Output& output_;
  bool restored_;           // The store was catching up at the start, so lost rows are expected.
  bool caught_up_ = false;  // The store has been complete at some time since the start.
  std::uint64_t rollbacks_found_ = 0;
};

}  // namespace gossip
