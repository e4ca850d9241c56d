// One node's monotonic clock and wall clock, as functions of virtual time.
//
// Both drift at the same rate. The wall clock can jump. The monotonic clock goes back only in a VM
// rollback.
#pragma once

#include "crdt/base/instant.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

// Slack's wall time at the start of every run.
inline constexpr crdt::WallTime kRunBegins{std::chrono::seconds(1'790'000'000)};

// The lowest and the highest wall clock of all peers and of Slack.
struct ClockRange {
  crdt::WallTime low;
  crdt::WallTime high;
};

class NodeClock {
 public:
  explicit NodeClock(std::int64_t drift_ppm = 0) : drift_ppm_(drift_ppm) {}

  [[nodiscard]] crdt::Now at(Time time) const {
    const Duration passed = time + time * drift_ppm_ / kMillion;
    return {kSteadyBegins + passed - steady_lag_, kRunBegins + passed + jump_};
  }

  // Returns the first virtual time at which the monotonic clock has reached `instant`.
  [[nodiscard]] Time when(crdt::Instant instant) const {
    const Duration passed = instant - kSteadyBegins + steady_lag_;
    if (passed <= Duration{}) return Time{};
    return passed * kMillion / (kMillion + drift_ppm_) + Duration(1);
  }

  void jump(Duration by) { jump_ += by; }
  void correct() { jump_ = Duration{}; }

  // Set one clock so that it shows `reading` at `time`.
  void set_steady(Time time, crdt::Instant reading) { steady_lag_ += at(time).steady - reading; }
  void set_wall(Time time, crdt::WallTime reading) { jump_ += reading - at(time).wall; }

 private:
  static constexpr std::int64_t kMillion = 1'000'000;
  static constexpr crdt::Instant kSteadyBegins{std::chrono::seconds(100)};

  std::int64_t drift_ppm_;
  Duration jump_{};
  Duration steady_lag_{};
};

}  // namespace simulation
