// The delay before a failed call is tried again.
#pragma once

#include <algorithm>
#include <chrono>
#include <string>

#include "crdt/base/instant.h"

namespace slack::work {

// Returns 2 s after one failure and doubles with each consecutive failure, up to `longest`.
[[nodiscard]] inline std::chrono::seconds backoff(int failures, std::chrono::seconds longest) {
  constexpr int kDoublingsMax = 20;  // Prevents overflow.
  return std::min(std::chrono::seconds(1 << std::min(failures, kDoublingsMax)), longest);
}

// The state of an operation that is repeated after a failure.
struct Attempts {
  bool running = false;
  int failures = 0;
  crdt::Instant retry_at = crdt::Instant::min();
  std::string error{};  // Of the last failure.

  // Returns the number of consecutive failures.
  int fail(crdt::Instant now, std::chrono::seconds longest = std::chrono::minutes(1)) {
    running = false;
    retry_at = now + backoff(++failures, longest);
    return failures;
  }
};

}  // namespace slack::work
