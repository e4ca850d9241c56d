// The delay before a failed call is tried again.
#pragma once

#include <algorithm>
#include <chrono>

namespace slack::work {

// Returns 2 s after one failure and doubles with each consecutive failure, up to `longest`.
[[nodiscard]] inline std::chrono::seconds backoff(int failures, std::chrono::seconds longest) {
  constexpr int kDoublingsMax = 20;  // Prevents overflow.
  return std::min(std::chrono::seconds(1 << std::min(failures, kDoublingsMax)), longest);
}

}  // namespace slack::work
