// What an incident shows of its firing alerts. The paging feature derives it from the alerts' own
// documents, and stores it at i/firing, so that views need to read only the incident.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/model/field.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

inline constexpr std::string_view kFiringAlertsPath = "i/firing";
// Present in the summary of a storm, which has the alerts of unrelated teams.
inline constexpr std::string_view kSummaryPath = "c/summary";
// Written by a request that resolves the incident without a confirmation.
inline constexpr std::string_view kUnconfirmedPath = "i/unconfirmed";
inline constexpr std::size_t kFiringNamesMax = 3;

struct FiringAlerts {
  std::uint32_t count = 0;
  std::uint32_t unattended = 0;      // Only urgent alerts count.
  std::vector<std::string> names{};  // Markup. Those of the first few.

  static auto fields(auto& self) { return std::tie(self.count, self.unattended, self.names); }

  bool operator==(const FiringAlerts&) const = default;
};

[[nodiscard]] inline bool is_storm_summary(const crdt::Document& document) {
  return !document.at(kSummaryPath).empty() && !crdt::injected(crdt::Bug::kSummaryCoversAll);
}

[[nodiscard]] inline FiringAlerts read_firing_alerts(const crdt::Document& document) {
  return unpack<FiringAlerts>(read_field(document, kFiringAlertsPath).value());
}

}  // namespace slack::incident
