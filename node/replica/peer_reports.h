// Sends this peer's report to the others, and keeps theirs.
//
// Their reports are also kept in unreplicated rows, so that a dead peer's last one outlasts a
// restart. Sending needs no write.
#pragma once

#include <optional>

#include "node/findings/cluster.h"
#include "node/replica/core.h"

namespace node {

class PeerReports {
 public:
  explicit PeerReports(ReplicaCore& core) : core_(core) {}

  // Sends news at once, and other changes when their cost allows. Returns whether there was news.
  // REQUIRES a writable replica, as does store().
  bool share(PeerReport report);
  // Call in every batch. Without `has_room`, the rows are written later.
  void store(bool has_room);

  [[nodiscard]] ClusterHealth cluster_health(PeerReport own) const;

 private:
  [[nodiscard]] PeerHealth health_of(const gossip::PeerStatus& peer) const;

  ReplicaCore& core_;
  std::optional<PeerReport> sent_;
  crdt::Instant refresh_at_{};  // Until then, only news is sent.
  bool has_loaded_ = false;
};

}  // namespace node
