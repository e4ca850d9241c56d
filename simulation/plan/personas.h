// Draws and describes the persona workload of a plan.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

// Whether runs with personas may have this fault. The others leave the cluster without one healed
// state to which profiles could be compared.
[[nodiscard]] bool suits_personas(FaultKind kind);

// Adds personas to a share of the seeds. Their commands, orders and faults stay the same.
void add_personas_by_chance(Options& options);
// Makes personas the main workload: removes unsuitable faults and most incident commands.
void focus_on_personas(Options& options);

// Most steps come at random times. Others are aimed at the partitions and Slack faults in `faults`.
[[nodiscard]] std::vector<PersonaStep> draw_persona_steps(const Options& options,
                                                          const std::vector<Fault>& faults);

// "UP1" for index 0.
[[nodiscard]] std::string persona_user(std::uint64_t index);

struct PersonaActionInfo {
  PersonaAction action;
  std::string_view name;         // In plans.
  std::string_view description;  // Follows the user's id.
  bool is_request;               // It goes to a node. Other actions happen within Slack.
};
[[nodiscard]] std::span<const PersonaActionInfo> all_persona_actions();
[[nodiscard]] const PersonaActionInfo& info_of(PersonaAction action);

// The fields that are set, as in a plan: " emoji=:x: name=n".
[[nodiscard]] std::string arguments_of(const PersonaStep& step);
[[nodiscard]] std::string description_of(const PersonaStep& step);

}  // namespace simulation
