// Draws the read model workload of a plan: operators apply, delete, replay and query models.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

// Indexed by ModelAction.
inline constexpr std::array<std::string_view, 4> kModelActionNames{"apply", "delete", "replay",
                                                                   "show"};

[[nodiscard]] inline std::string_view name_of(ModelAction action) {
  return kModelActionNames.at(static_cast<std::size_t>(action));
}

// Adds the workload to every run with incidents, and to a third of the others.
void add_models_by_chance(Options& options);

// Some steps come at random times, and others are aimed at the partitions and crashes in `faults`.
[[nodiscard]] std::vector<ModelStep> draw_model_steps(const Options& options,
                                                      const std::vector<Fault>& faults);

[[nodiscard]] std::string description_of(const ModelStep& step);

}  // namespace simulation
