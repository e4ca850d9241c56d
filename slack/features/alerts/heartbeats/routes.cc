#include "slack/features/alerts/heartbeats/routes.h"

#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/values.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"

namespace slack::alerts {

RouteResponse serve_beat(FeatureContext& context, const RouteRequest& request) {
  const std::string name = to_lower(request.parts.at(0));
  const auto state = load_heartbeat(context, name);
  if (!state) return error_response(503, state.error().message);
  if (!state->heartbeat) {
    return error_response(404, "there is no heartbeat " + quote_typed(name) +
                                   "; declare it under \"heartbeats\" with `muster apply`");
  }
  // Alertmanager reports the end of its Watchdog alert when Prometheus has stopped.
  const auto body = parse_event_body(request.body);
  const bool counts = !body || to_lower(string_at(*body, "status")) != "resolved";
  if (counts && !store_beat(context, name, request.caller.name)) {
    return error_response(503, "this peer could not store the heartbeat; try another one");
  }
  if (counts) context.count("heartbeats_received");
  nlohmann::json reply{{"heartbeat", name}, {"counted", counts}};
  if (request.route.path != kOpsgeniePingPath) return json_response(reply);
  reply.update({{"result", "PONG - Heartbeat received"}, {"took", 0}, {"requestId", name}});
  return json_response(reply, 202);
}

RouteResponse list_heartbeats(FeatureContext& context, const RouteRequest& request) {
  if (request.caller.guest || !oncall::OnCallSetup(context).admits(request.caller.actor())) {
    return error_response(403, "heartbeats are only for members of the team");
  }
  nlohmann::json all = nlohmann::json::array();
  for (const std::string& name : heartbeat_names(context)) {
    const auto state = load_heartbeat(context, name);
    if (!state) return error_response(503, state.error().message);
    const std::optional<Heartbeat>& heartbeat = state->heartbeat;
    if (!heartbeat) continue;
    const bool seen = state->beat != crdt::WallTime();
    const bool missing =
        state->missed.contains(state->beat) || state->due() <= context.cluster_time();
    all.push_back(
        {{"name", name},
         {"state", missing ? "missing"
                   : seen  ? "ok"
                           : "new"},
         {"every", crdt::compact_duration(heartbeat->every)},
         {"grace", crdt::compact_duration(heartbeat->grace)},
         {"last_at", seen ? nlohmann::json(timestamp_text(state->beat)) : nlohmann::json()},
         {"due_at", timestamp_text(state->due())}});
  }
  return json_response({{"heartbeats", std::move(all)}});
}

}  // namespace slack::alerts
