#include "slack/domain/alert/trial.h"

#include <algorithm>

#include "slack/domain/oncall/setup.h"

namespace slack::alerts {
namespace {

// The result must fit into one value.
constexpr std::size_t kTriedStepsMax = 20;
constexpr std::size_t kTriedPeopleMax = 20;

}  // namespace

std::optional<TrialResult> try_alert(FeatureContext& context, const AlertConfig& config,
                                     const Routing& routing, const Labels& labels) {
  const oncall::Service* service = config.service(routing.service);
  if (!routing.on_trial || service == nullptr) return std::nullopt;
  oncall::OnCallSetup setup(context);
  crdt::WallTime start = setup.peer().now;
  const oncall::Maintenance maintenance(setup.peer(), config.maintenance, config.renames);
  if (const oncall::Window* window = maintenance.covering(labels, routing.service, "", start))
    start = window->end;
  if (service->holds(routing.is_urgent))
    start = service->hours.value().next_opening(setup.peer().utc_offset, start);
  TrialResult result{routing.severity};
  for (const std::string& target : *routing.on_trial) {
    const oncall::Policy policy = setup.policy_for(target).value_or(oncall::Policy());
    for (const auto& [after, people] : setup.forecast(policy, start)) {
      if (people.empty()) continue;
      result.steps.push_back({start + after, {people.begin(), people.end()}});
      result.steps.back().people.resize(std::min(people.size(), kTriedPeopleMax));
      if (!routing.is_urgent) break;
    }
  }
  std::ranges::stable_sort(result.steps, {}, &TrialResult::Step::at);
  result.steps.resize(std::min(result.steps.size(), kTriedStepsMax));
  return result;
}

}  // namespace slack::alerts
