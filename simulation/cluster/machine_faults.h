// The faults that are armed on one machine. The Nemesis arms them, and they take effect later,
// while the NodeProcess works.
#pragma once

#include <cstdint>

#include "simulation/core/virtual_time.h"
#include "simulation/disk/disk.h"

namespace simulation {

class MachineFaults {
 public:
  // `disk` must outlive this object.
  MachineFaults(Disk& disk, Duration commit_mean) : disk_(disk), commit_mean_(commit_mean) {}

  // --- For the Nemesis ---
  // The process crashes at the `count`th such moment from now, and restarts `down` later.
  void crash_at(Disk::Moment moment, std::uint64_t count, Duration down) {
    down_for_ = down;
    disk_.lose_power_at(moment, count);
  }
  // The process crashes after its next commit that writes, before it performs the effects.
  void crash_before_effects(Duration down) {
    down_for_ = down;
    crashes_before_effects_ = true;
  }
  // The host dies at the `count`th store operation from now, and never restarts.
  void stop_permanently_at(std::uint64_t count) {
    crash_is_permanent_ = true;
    disk_.lose_power_at(Disk::Moment::kOperation, count);
  }
  void cancel_crash() {
    disk_.keep_power();
    crashes_before_effects_ = false;
  }
  void set_commit_mean(Duration mean) { commit_mean_ = mean; }

  // --- For the NodeProcess ---
  [[nodiscard]] bool crashes_before_effects() const { return crashes_before_effects_; }
  [[nodiscard]] bool crash_is_permanent() const { return crash_is_permanent_; }
  [[nodiscard]] Duration down_for() const { return down_for_; }
  [[nodiscard]] Duration commit_mean() const { return commit_mean_; }

 private:
  Disk& disk_;
  Duration commit_mean_;
  Duration down_for_{};
  bool crashes_before_effects_ = false;
  bool crash_is_permanent_ = false;
};

}  // namespace simulation
