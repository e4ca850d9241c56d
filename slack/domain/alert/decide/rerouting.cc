#include "slack/domain/alert/decide/rerouting.h"

#include <algorithm>
#include <string>
#include <variant>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

bool begins_round(const PageNeed& need, const Position& position) {
  if (need.is_requested || need.is_handover) return false;
  return std::holds_alternative<NotStarted>(position)
             ? !need.earlier
             : std::holds_alternative<RanOut>(position) || std::holds_alternative<Held>(position);
}

bool has_routes_with_hours(const AlertConfig& config, const std::string& name) {
  const oncall::Service* service = config.service(name);
  return service != nullptr && std::ranges::any_of(service->routes, [](const auto& route) {
           return route.hours.has_value();
         });
}

}  // namespace

// The hour neither silences an alert nor changes its urgency. It then keeps its earlier route.
Ruling routed_now(Ruling ruling, const Position& position, const AlertCase& alert) {
  const Surroundings& around = alert.around;
  const Routing& before = alert.routing;
  if (!ruling.start || !begins_round(*ruling.start, position) ||
      !(has_routes_with_hours(around.config, before.service) ||
        has_routes_with_hours(around.config, before.passed_on_by)) ||
      crdt::injected(crdt::Bug::kRoundKeepsFirstRoute))
    return ruling;
  const Routing now = routing_of(alert.record.details.value(), around.config, around.now);
  PageNeed& need = *ruling.start;
  const auto other = std::ranges::find_if(
      now.policies, [&](const std::string& policy) { return !before.policies.contains(policy); });
  if (now.policies.contains(need.policy) || other == now.policies.end() ||
      now.is_urgent != before.is_urgent)
    return ruling;
  need.target = need.policy = *other;
  need.step = 0;
  need.earlier.reset();
  need.rerouted_at = around.now;
  ruling.attention =
      around.reach(*other).has_anyone() ? Attention::kEscalating : Attention::kUnattended;
  return ruling;
}

}  // namespace slack::alerts
