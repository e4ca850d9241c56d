// Reports the store, replication and the machine in a Status.
#pragma once

#include <optional>

#include "node/replica/core.h"

namespace node {

class StatusReporter {
 public:
  explicit StatusReporter(ReplicaCore& core) : core_(core) {}

  void set_system(const SystemFacts& facts) { system_ = facts; }
  // Samples the end of the log, so that a peer's lag can be given in seconds.
  void tick(crdt::Instant now);

  // Leaves readiness, retention, conflicts and features' work for the caller to fill in.
  [[nodiscard]] Status status(const crdt::Now& now);
  [[nodiscard]] std::optional<std::uint64_t> count_conflicts();

 private:
  ReplicaCore& core_;
  std::optional<crdt::Instant> began_;  // The first tick.
  LogHistory log_history_;
  std::optional<SystemFacts> system_;
};

}  // namespace node
