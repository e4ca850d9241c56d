// Waits for a condition that raises no event.
#pragma once

#include <chrono>
#include <functional>
#include <thread>

namespace node::cli {

// Lets the time pass. Returns false to end a wait early.
using Pause = std::function<bool(std::chrono::milliseconds)>;

// Returns true once `condition` holds, and false after `timeout` or if `pause` ends the wait. Only
// a hang reaches the default timeout. Without `pause`, the thread sleeps between two polls.
inline bool poll_until(const std::function<bool()>& condition,
                       std::chrono::milliseconds interval = std::chrono::milliseconds(100),
                       std::chrono::milliseconds timeout = std::chrono::minutes(2),
                       const Pause& pause = {}) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (!condition()) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    if (pause && !pause(interval)) return false;
    if (!pause) std::this_thread::sleep_for(interval);
  }
  return true;
}

}  // namespace node::cli
