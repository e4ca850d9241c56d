// The event queue of a run. Virtual time jumps from one event to the next.
//
// Events with equal times run in the order in which they were scheduled.
#pragma once

#include <cstdint>
#include <functional>
#include <queue>
#include <vector>

#include "simulation/core/virtual_time.h"

namespace simulation {

class Scheduler {
 public:
  using Action = std::function<void()>;

  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] bool idle() const { return queue_.empty(); }
  [[nodiscard]] std::uint64_t ran() const { return ran_; }

  // A time in the past means now.
  void at(Time time, Action action);
  void after(Duration delay, Action action) { at(now_ + delay, std::move(action)); }

  // Runs the next event that is due by `until`. If there is none, advances to `until` and returns
  // false.
  bool step(Time until);

 private:
  struct Entry {
    Time time{};
    std::uint64_t order = 0;
    std::size_t slot = 0;

    bool operator>(const Entry& other) const {
      return time != other.time ? time > other.time : order > other.order;
    }
  };

  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> queue_;
  // Kept apart, so that the heap moves 24-byte entries and no closures.
  std::vector<Action> slots_;
  std::vector<std::size_t> free_;
  std::uint64_t next_order_ = 0;
  std::uint64_t ran_ = 0;
  Time now_{};
};

}  // namespace simulation
