// Detects that the process may have been resumed from a VM memory snapshot.
//
// A resumed process would reuse the dots, log positions and link nonces that it used after the
// snapshot was taken, so the Driver starts a new epoch first. The only local evidence is time that
// passed without the process. A stall or a clock step looks the same, and also starts an epoch.
//
// Each check returns a description of the evidence, or nothing. Not thread-safe.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"

namespace node {

class RollbackDetector {
 public:
  // Outside a batch, a gap of this length is always reported. Other peers close their links after a
  // similar time.
  static constexpr std::chrono::seconds kLongGap{3};
  // Far above scheduling delays and CPU quota periods.
  static constexpr std::chrono::milliseconds kShortGap{500};
  // Short gaps are reported once in this time, so that a starved machine keeps its links and its
  // version vectors stay small.
  static constexpr std::chrono::hours kShortGapEvery{1};
  // Slack's timestamps are whole seconds, and its servers' clocks differ slightly.
  static constexpr std::chrono::seconds kSlackLeadMax{2};
  // A known lead of Slack's clock is replaced if no request confirms it for this long.
  static constexpr std::chrono::minutes kSlackLeadExpiry{10};

  // `now` must have been read before the first replica id was drawn.
  explicit RollbackDetector(const crdt::Now& now) : last_(now) {}

  // Call before each batch. Also reports what end_batch() found.
  [[nodiscard]] std::optional<std::string> begin_batch(const crdt::Now& now);

  // Call when the process starts to wait for events. `wake_at` is its next deadline. Only a long
  // gap counts during a batch, because a disk sync can be slow.
  void end_batch(const crdt::Now& now, std::optional<crdt::Instant> wake_at);

  // Takes the timestamp of an authenticated Slack request. Detects a rollback after which the
  // machine's own clocks have not been corrected yet.
  [[nodiscard]] std::optional<std::string> check_slack_time(const crdt::Now& now,
                                                            crdt::WallTime timestamp);

 private:
  using Duration = crdt::SteadyClock::duration;

  void advance(const crdt::Now& now);
  [[nodiscard]] bool counts(crdt::Instant now, Duration gap);

  crdt::Now last_;                        // The latest reading of the clocks.
  bool waiting_ = false;                  // Whether the process is between two batches.
  std::optional<crdt::Instant> wake_at_;  // When the wait should end, at the latest.
  std::optional<std::string> found_;      // Evidence that has not been reported yet.
  std::optional<crdt::Instant> short_gap_at_;
  Duration slack_lead_{};  // How far Slack's clock is known to be ahead of the wall clock.
  crdt::Instant slack_lead_at_{};
};

// Combines kernel entropy with the clocks. A kernel that is not notified of a rollback repeats its
// random numbers, but not at the same microsecond.
[[nodiscard]] crdt::Rng::Seed mix_with_clocks(crdt::Rng::Seed seed, const crdt::Now& now);

}  // namespace node
