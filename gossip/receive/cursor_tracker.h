// Tracks how far this store covers the other peers' logs, and decides when to store those cursors.
//
// A cursor that advances with a push is stored in the same commit. One that advances through an
// offer would need a commit of its own, so those are batched. A stored cursor may safely lag.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/cursor_table.h"
#include "crdt/repository/read_view.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/link/state_map.h"

namespace gossip {

class CursorTracker {
 public:
  CursorTracker(crdt::ReadView& repository, crdt::CursorTable& stored_cursors)
      : repository_(repository), stored_cursors_(stored_cursors) {}

  void load();
  // Records the link's position. REQUIRES link.receiver.live().
  void advance(crdt::Instant now, const Link& link);
  // Call this after advance() has run for all links.
  void end_batch(crdt::Instant now);
  // Erases the cursors of all peers.
  void reset(const PeerTable& peers);
  void forget(LinkId link) { stored_.erase(link); }

  // Whether this store has everything up to each of these positions.
  [[nodiscard]] bool covers(const std::vector<crdt::Cursor>& sources);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return store_at_; }

 private:
  crdt::ReadView& repository_;
  crdt::CursorTable& stored_cursors_;
  std::map<crdt::ReplicaId, std::uint64_t> covered_;  // Includes positions that are not stored yet.
  PerLink<std::optional<crdt::Cursor>> stored_;
  std::optional<crdt::Instant> store_at_;
};

}  // namespace gossip
