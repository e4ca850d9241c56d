// Reports the peer's state to systemd. See sd_notify(3) and sd_watchdog_enabled(3).
//
// Each report is one datagram to the socket that NOTIFY_SOCKET names. Nothing is sent if the
// variable is unset. Errors are ignored, because they must not stop the peer.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace node {

class ServiceManager {
 public:
  // Reads NOTIFY_SOCKET, WATCHDOG_USEC and WATCHDOG_PID.
  [[nodiscard]] static ServiceManager from_environment();

  // `state` is "READY=1", "STOPPING=1" or "WATCHDOG=1".
  void notify(std::string_view state) const;

  // How often to send "WATCHDOG=1": half the watchdog's timeout. Absent if there is no watchdog.
  [[nodiscard]] std::optional<std::chrono::microseconds> watchdog_every() const {
    return watchdog_every_;
  }

 private:
  std::string socket_;  // A path, '@' and an abstract name, or empty.
  std::optional<std::chrono::microseconds> watchdog_every_;
};

}  // namespace node
