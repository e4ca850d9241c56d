// What became of one alert of the paging workload, for the report.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "simulation/core/virtual_time.h"

namespace simulation {

struct PagedAlert {
  struct Contact {
    Time at{};
    std::string person;
  };

  std::string title;
  std::optional<Time> fired{};     // When its sender first reported it. A heartbeat has none.
  std::vector<Contact> pages{};    // The messages that the provider delivered.
  std::vector<Contact> answers{};  // Those that a peer accepted.

  [[nodiscard]] std::optional<Duration> time_to_page() const {
    if (!fired || pages.empty()) return std::nullopt;
    return pages.front().at - *fired;
  }
};

}  // namespace simulation
