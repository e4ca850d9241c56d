// The HTML report of a scenario. Its peers are numbered from 1, and its times count from the first
// step. See diagram_page.h.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/core/diagram.h"
#include "simulation/plan/plan.h"

namespace simulation {

struct SeenStep {
  Time at{};
  int line = 0;
  std::string person;  // Empty for a line such as `kill 2` or `expect x`.
  std::optional<NodeIndex> peer;
  std::string typed;  // Empty for a message that reached the person's phone.
  std::string shown;  // Plain text.
};

struct ScenarioAccount {
  std::string title;
  std::vector<SeenStep> steps;
  std::string failure;  // Empty if the scenario passed.
  Time begin{};         // The time of the first step.
  Time end{};
  std::map<std::string, std::string, std::less<>> names;  // By Slack id.
};

[[nodiscard]] std::string page_of(const Diagram& diagram, const ScenarioAccount& account);

}  // namespace simulation
