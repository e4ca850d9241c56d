#include "simulation/report/scenario_page.h"

#include <nlohmann/json.hpp>

#include "simulation/report/page_data.h"
#include "simulation/report/people_data.h"

namespace simulation {

std::string page_of(const Diagram& diagram, const ScenarioAccount& account) {
  PageStyle style{"peer", {}, account.begin, {false, account.names}};
  for (std::size_t peer = 1; peer <= diagram.stores.size(); ++peer) {
    style.peers.push_back(std::to_string(peer));
  }
  nlohmann::json data = page_data(diagram, style);
  data["title"] = account.title;
  data["end"] = style.micros(account.end);
  if (!account.failure.empty()) {
    data["failure"] = {{"at", style.micros(account.end)},
                       {"kind", "scenario"},
                       {"property", ""},
                       {"detail", account.failure}};
  }
  std::vector<SeenEntry> entries;
  for (const SeenStep& step : account.steps) {
    std::string context = step.typed.empty() ? "phone" : "line " + std::to_string(step.line);
    if (step.peer) context.append(" · ").append(style.name_of(*step.peer));
    entries.push_back({step.at, step.person, context, step.typed, step.shown});
    if (!step.peer || step.typed.empty()) continue;
    data["commands"].push_back({style.micros(step.at), *step.peer, step.typed});
  }
  data["people"] = people_data(entries, style);
  data["steps"] = entries_data(entries, style);
  for (const nlohmann::json& partition : data["partitions"]) {
    const auto began = partition["began"].get<std::int64_t>();
    data["faults"].push_back({began, partition["ended"].get<std::int64_t>() - began, "cut",
                              nlohmann::json::array(), partition["sides"]});
  }
  return page_with(data);
}

}  // namespace simulation
