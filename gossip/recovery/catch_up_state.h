// Detects that the store was rolled back while the process was down, and decides when a store that
// is catching up is complete again, or serves alone. See RecoveryState::catching_up().
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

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
  // How long an old copy waits for a current peer. Pages from old data are better than none.
  static constexpr std::chrono::minutes kWaitMax{1};

  CatchUpState(crdt::ReadView& repository, crdt::RecoveryState& recovery, const LinkTable& links,
               const PeerTable& peers, const Roster& roster, Announcer& announcer, Output& output)
      : repository_(repository),
        recovery_(recovery),
        links_(links),
        peers_(peers),
        roster_(roster),
        announcer_(announcer),
        output_(output),
        restored_(!recovery.catching_up().empty()),
        began_empty_(repository.head() == 0) {}

  // Starts catching up if the peer's cursor refers to log rows that this store has lost.
  void check_cursor(crdt::Instant now, const Link& link, const crdt::Cursor& cursor);

  // Ends the catch-up once this store has the data of one complete peer, or of all neighbors. An
  // old copy needs neither if there is no other member.
  void update(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return alone_at_; }

  // Whether this store has all data of some linked peer that is neither joining nor catching up.
  [[nodiscard]] bool has_complete_source() const;
  [[nodiscard]] std::uint64_t rollbacks_found() const { return rollbacks_found_; }

 private:
  // Whether the link is with a peer that is neither joining nor catching up.
  [[nodiscard]] bool is_current(const Link& link) const;
  [[nodiscard]] bool is_complete() const;
  void limit_wait(crdt::Instant now);

  crdt::ReadView& repository_;
  crdt::RecoveryState& recovery_;
  const LinkTable& links_;
  const PeerTable& peers_;
  const Roster& roster_;
  Announcer& announcer_;
  Output& output_;
  bool restored_;  // The store was catching up at the start, so lost rows are expected.
  bool began_empty_;
  bool caught_up_ = false;  // The store has been complete at some time since the start.
  std::optional<crdt::Instant> alone_at_;  // When the wait for a current peer ends.
  std::uint64_t rollbacks_found_ = 0;
};

}  // namespace gossip
