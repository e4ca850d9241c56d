// Keeps ReplicaCore::expiry_time. Removal cannot be undone, so that time does not jump with the
// system clock. See rule 3 in node/state/retention.h.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "node/replica/core.h"

namespace node {

class ExpiryClock {
 public:
  // Above 1, so that a peer makes up for the time in which it was stopped.
  static constexpr int kPaceMax = 2;

  ExpiryClock(ReplicaCore& core, crdt::Instant now)
      : core_(core), advanced_at_(now), stored_at_(now) {}

  // Both REQUIRE a writable replica. Call store() after everything else that writes in a batch.
  void advance();
  void store();

  // Sets the time from which the peer's next start continues.
  static void write(crdt::Transaction& txn, crdt::WallTime time);

 private:
  // The next source of the first time, in the order in which they are tried.
  enum class Start { kFromRow, kFromClock, kFromOldestRecord };

  [[nodiscard]] std::optional<crdt::WallTime> starting_time(crdt::WallTime clock);
  [[nodiscard]] bool has_timelines();

  ReplicaCore& core_;
  crdt::Instant advanced_at_;
  crdt::Instant stored_at_;
  Start start_ = Start::kFromRow;
  std::optional<crdt::WallTime> time_;  // Unknown until the peer knows its oldest record.
  crdt::WallTime stored_{};             // The time in the local row.
  std::optional<std::uint64_t> head_;   // The end of the log after the previous batch.
};

}  // namespace node
