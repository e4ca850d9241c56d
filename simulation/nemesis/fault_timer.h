// Times the steps of faults. Healing cancels the steps that are still pending.
#pragma once

#include <algorithm>
#include <functional>
#include <utility>

#include "simulation/core/scheduler.h"

namespace simulation {

inline constexpr Time kForever = Time::max() / 2;  // The end of a permanent fault.

class FaultTimer {
 public:
  explicit FaultTimer(Scheduler& scheduler) : scheduler_(scheduler) {}

  // Schedules `action`, unless heal() comes first. Nemesis::heal() undoes every fault itself.
  void later(Duration delay, std::function<void()> action) {
    scheduler_.after(delay, [this, was_healed = healed_, action = std::move(action)] {
      if (healed_ == was_healed) action();
    });
  }

  // Notes that a fault lasts until this time.
  void active_until(Time end) { last_active_ = std::max(last_active_, end); }

  // Call it once. Steps that are scheduled afterwards, for permanent faults, still run.
  void heal() {
    healed_ = true;
    last_active_ = scheduler_.now();
  }

  [[nodiscard]] bool healed() const { return healed_; }
  // The end of the latest fault, or the time of healing.
  [[nodiscard]] Time last_active() const { return last_active_; }

 private:
  Scheduler& scheduler_;
  Time last_active_{};
  bool healed_ = false;
};

}  // namespace simulation
