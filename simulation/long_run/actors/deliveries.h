// The requests of each sender's format.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "simulation/long_run/story/story.h"

namespace simulation::long_run {

struct ReportedProblem {
  std::string name;
  slack::Labels labels;
  std::string severity;
  Time since;
  bool is_firing = true;
};

struct Delivery {
  std::string target;
  nlohmann::json body{};
};

// REQUIRES a problem, except for a heartbeat. Only Alertmanager's formats take several.
[[nodiscard]] Delivery delivery_of(Format format, const std::string& key,
                                   const std::vector<ReportedProblem>& problems, Time now);

}  // namespace simulation::long_run
