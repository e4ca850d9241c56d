// Waits for a condition that raises no event.
#pragma once

#include <chrono>
#include <functional>
#include <thread>

namespace node::cli {

// Returns true once `condition` holds, and false after `timeout`. Only a hang reaches the default.
inline bool poll_until(const std::function<bool()>& condition,
                       std::chrono::milliseconds interval = std::chrono::milliseconds(100),
                       std::chrono::milliseconds timeout = std::chrono::minutes(2)) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (!condition()) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    std::this_thread::sleep_for(interval);
  }
  return true;
}

}  // namespace node::cli
