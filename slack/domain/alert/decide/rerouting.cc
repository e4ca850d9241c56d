#include "slack/domain/alert/decide/rerouting.h"

#include <algorithm>
#include <string>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

// Notes when the next route opens or closes. Returns false if no route has hours.
bool watch_hours(AlertCase& alert) {
  const Surroundings& around = alert.around;
  const crdt::WallTime tomorrow = around.now + std::chrono::days(1);
  bool has_hours = false;
  for (const std::string* name : {&alert.routing.service, &alert.routing.passed_on_by}) {
    const oncall::Service* service = around.config.service(*name);
    if (service == nullptr) continue;
    for (const oncall::ServiceRoute& route : service->routes) {
      if (!route.hours) continue;
      has_hours = true;
      for (const auto& [opens, closes] :
           route.hours->open_times(around.config.zones, {around.now, tomorrow})) {
        if (alert.has_passed(opens)) alert.has_passed(closes);
      }
    }
  }
  return has_hours;
}

}  // namespace

bool route_by_hour(AlertCase& alert, const Chain& chain, std::optional<PageNeed>& need) {
  const bool begins_round = need && !need->is_requested && !need->is_handover &&
                            !need->is_fallback && !need->is_doubtful && !need->earlier;
  const bool is_unheard = !need && has_run_out(chain.own) && chain.own->progress()->reached.empty();
  if (!(begins_round || is_unheard) || crdt::injected(crdt::Bug::kRoundKeepsFirstRoute))
    return true;
  if (!watch_hours(alert)) return true;
  const Routing& before = alert.routing;
  const Routing now =
      routing_of(alert.record.details.value(), alert.around.config, alert.around.now);
  // The hour neither silences an alert nor changes its urgency.
  if (now.policies.empty() || now.is_urgent != before.is_urgent) return true;
  const auto added = std::ranges::find_if(
      now.policies, [&](const std::string& one) { return !before.policies.contains(one); });
  const bool stays = now.policies.contains(chain.round.policy);
  if (added == now.policies.end()) return stays || is_unheard;
  if (is_unheard && (stays || !alert.around.reach(*added).has_anyone_but(""))) return true;
  if (!need) need = chain.round;
  if (!stays) need->target = need->policy = *added;
  need->rerouted_at = alert.around.now;
  return true;
}

}  // namespace slack::alerts
