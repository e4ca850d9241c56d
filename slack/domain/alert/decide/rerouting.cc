#include "slack/domain/alert/decide/rerouting.h"

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

bool begins_round(const PageNeed& need, const Position& position) {
  if (need.is_requested || need.is_handover) return false;
  return std::holds_alternative<NotStarted>(position)
             ? !need.earlier
             : std::holds_alternative<RanOut>(position) || std::holds_alternative<Held>(position);
}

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

Ruling routed_now(const Position& position, const ChainPart& part, AlertCase& alert) {
  Ruling ruling = decide(position, part, alert);
  const auto* ran_out = std::get_if<RanOut>(&position);
  const bool is_unheard = ran_out != nullptr && ran_out->page.reached.empty() && !ruling.start;
  if (!(ruling.start ? begins_round(*ruling.start, position) : is_unheard) ||
      crdt::injected(crdt::Bug::kRoundKeepsFirstRoute))
    return ruling;
  const std::vector<const oncall::Hours*> hours = hours_of_routes(alert);
  if (hours.empty()) return ruling;
  watch_hours(hours, alert);
  const std::string other = policy_of_this_hour(part.next.policy, alert);
  if (other == part.next.policy || (other.empty() && is_unheard)) return ruling;
  if (other.empty()) return {.attention = Attention::kNone};
  const bool reaches_anyone = alert.around.reach(other).has_anyone();
  if (is_unheard && reaches_anyone) ruling = start_when_due(part.next, part, alert);
  if (!ruling.start) return ruling;
  PageNeed& need = *ruling.start;
  need.target = need.policy = other;
  need.step = 0;
  need.earlier.reset();
  need.rerouted_at = alert.around.now;
  ruling.attention = reaches_anyone ? Attention::kEscalating : Attention::kUnattended;
  return ruling;
}

}  // namespace slack::alerts
