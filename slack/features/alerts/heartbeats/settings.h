// The section "heartbeat" of a peer's configuration.
#pragma once

#include <chrono>
#include <string>

namespace slack {

// The requests by which a peer shows an outside monitor that it works. Off without a URL.
struct HeartbeatSettings {
  std::string url{};
  std::chrono::seconds every{60};
};

}  // namespace slack
