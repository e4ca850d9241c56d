// A delay that doubles up to a limit, for retries and other repeated work.
#pragma once

#include <algorithm>

namespace crdt {

template <class Duration>
class Backoff {
 public:
  Backoff(Duration first, Duration longest) : first_(first), longest_(longest), delay_(first) {}

  [[nodiscard]] Duration delay() const { return delay_; }
  void increase() { delay_ = std::min(2 * delay_, longest_); }
  void reset() { delay_ = first_; }

  // Returns the current delay, and increases the next one.
  [[nodiscard]] Duration next() {
    const Duration current = delay_;
    increase();
    return current;
  }

 private:
  Duration first_;
  Duration longest_;
  Duration delay_;
};

}  // namespace crdt
