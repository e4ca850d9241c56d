// Times the steps of faults. Healing cancels the steps that are still pending.
#pragma once

#include <algorithm>
#include <cstdint>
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
    scheduler_.after(delay, [this, heal_count = heal_count_, action = std::move(action)] {
      if (heal_count_ == heal_count) action();
    });
  }

  // Notes that a fault lasts until this time.
  void active_until(Time end) { last_active_ = std::max(last_active_, end); }

  void heal() {
    ++heal_count_;
    last_active_ = scheduler_.now();
  }

  [[nodiscard]] bool healed() const { return heal_count_ > 0; }
  // The end of the latest fault, or the time of healing.
  [[nodiscard]] Time last_active() const { return last_active_; }

 private:
  Scheduler& scheduler_;
  Time last_active_{};
  std::uint64_t heal_count_ = 0;
};

}  // namespace simulation
