// The time by which records expire. Purging cannot be undone, so it does not jump with the system
// clock. See rule 3 in node/state/retention.h.
#pragma once

#include <chrono>
#include <optional>

#include "node/replica/core.h"

namespace node {

class ExpiryClock {
 public:
  // Above 1, so that a peer makes up for the time in which it was stopped.
  static constexpr int kPaceMax = 2;

  ExpiryClock(ReplicaCore& core, crdt::Instant now) : core_(core), advanced_at_(now) {}

  // `keep` is the retention period. REQUIRES a writable replica.
  void advance(const crdt::Now& now, std::chrono::seconds keep);
  // Never later than the peer's clock. Returns nothing until the peer knows its oldest record.
  [[nodiscard]] std::optional<crdt::WallTime> time(const crdt::Now& now) const;

 private:
  [[nodiscard]] std::optional<crdt::WallTime> starting_time(crdt::WallTime clock,
                                                            std::chrono::seconds keep);
  [[nodiscard]] bool has_timelines();

  ReplicaCore& core_;
  crdt::Instant advanced_at_;
  std::optional<crdt::WallTime> time_;
  crdt::WallTime stored_{};  // The time in the local row.
};

}  // namespace node
