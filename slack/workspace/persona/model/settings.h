// The section "personas" of a peer's configuration.
#pragma once

#include <chrono>
#include <cstddef>

namespace slack {

struct PersonaSettings {
  std::size_t queue_size = 1'000;        // Per workspace.
  std::size_t dead_letter_size = 1'000;  // Per workspace.
  // How often each connected user's profile is read to find missed events.
  std::chrono::seconds sweep_every{900};
  bool allow_private_addresses = false;  // For picture URLs.
};

}  // namespace slack
