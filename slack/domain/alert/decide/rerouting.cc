#include "slack/domain/alert/decide/rerouting.h"

#include <algorithm>
#include <string>
#include <vector>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

// Returns those of the routes that can take the alert at another time.
std::vector<const oncall::Hours*> hours_of_routes(const AlertCase& alert) {
  std::vector<const oncall::Hours*> all;
  for (const std::string* name : {&alert.routing.service, &alert.routing.passed_on_by}) {
    const oncall::Service* service = alert.around.config.service(*name);
    if (service == nullptr) continue;
    for (const oncall::ServiceRoute& route : service->routes) {
      if (route.hours) all.push_back(&*route.hours);
    }
  }
  return all;
}

void watch_hours(const std::vector<const oncall::Hours*>& all, AlertCase& alert) {
  const crdt::WallTime now = alert.around.now;
  for (const oncall::Hours* hours : all) {
    for (const auto& [opens, closes] :
         hours->open_times(alert.around.config.zones, {now, now + std::chrono::days(1)})) {
      if (alert.has_passed(opens)) alert.has_passed(closes);
    }
  }
}

// Returns the policy that takes the place of `policy` now, or "" if the alert's others are enough.
// The hour neither silences an alert nor changes its urgency. It then keeps `policy`.
std::string policy_of_this_hour(const std::string& policy, const AlertCase& alert) {
  const Routing& before = alert.routing;
  const Routing now =
      routing_of(alert.record.details.value(), alert.around.config, alert.around.now);
  if (now.policies.contains(policy) || now.policies.empty() || now.is_urgent != before.is_urgent)
    return policy;
  const auto other = std::ranges::find_if(
      now.policies, [&](const std::string& one) { return !before.policies.contains(one); });
  return other == now.policies.end() ? "" : *other;
}

}  // namespace

bool route_by_hour(AlertCase& alert, const Chain& chain, std::optional<PageNeed>& need) {
  const bool begins_round = need && !need->is_requested && !need->is_handover &&
                            !need->is_fallback && !need->is_doubtful && !need->earlier;
  const bool is_unheard = !need && has_run_out(chain.own) && chain.own->progress()->reached.empty();
  if (!(begins_round || is_unheard) || crdt::injected(crdt::Bug::kRoundKeepsFirstRoute))
    return true;
  const std::vector<const oncall::Hours*> hours = hours_of_routes(alert);
  if (hours.empty()) return true;
  watch_hours(hours, alert);
  const std::string other = policy_of_this_hour(chain.round.policy, alert);
  if (other.empty()) return is_unheard;
  if (other == chain.round.policy || (is_unheard && !alert.around.reach(other).has_anyone_but("")))
    return true;
  if (!need) need = chain.round;
  need->target = need->policy = other;
  need->rerouted_at = alert.around.now;
  return true;
}

}  // namespace slack::alerts
