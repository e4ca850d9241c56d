// What people saw, as the HTML report's JSON: replies, private messages, pages and boards.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "simulation/core/diagram.h"
#include "simulation/paging/paged_alert.h"
#include "simulation/report/page_style.h"

namespace simulation {

inline constexpr std::size_t kSeenEntriesMax = 200;  // In one list. The middle is omitted.
inline constexpr std::size_t kSeenBytesMax = 4'000;  // Of one command or reply.

// All texts are plain.
struct SeenEntry {
  Time at{};
  std::string person;
  std::string context;  // Such as "C1 · node a".
  std::string typed;
  std::string shown;
};

// Returns what the people of a plan saw, in order.
[[nodiscard]] std::vector<SeenEntry> seen_entries(const Diagram& diagram,
                                                  const std::vector<PagedAlert>& alerts,
                                                  const PageStyle& style);

[[nodiscard]] nlohmann::json entries_data(const std::vector<SeenEntry>& entries,
                                          const PageStyle& style);
// Returns one list for each person.
[[nodiscard]] nlohmann::json people_data(const std::vector<SeenEntry>& entries,
                                         const PageStyle& style);
[[nodiscard]] nlohmann::json boards_data(const Diagram& diagram, const PageStyle& style);

}  // namespace simulation
