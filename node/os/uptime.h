// A monotonic clock that, unlike read_clock().steady, keeps running while the machine is suspended.
#pragma once

#include <chrono>
#include <ctime>

namespace node {

[[nodiscard]] inline std::chrono::milliseconds time_since_boot() {
  std::timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return std::chrono::seconds(now.tv_sec) +
         std::chrono::floor<std::chrono::milliseconds>(std::chrono::nanoseconds(now.tv_nsec));
}

}  // namespace node
