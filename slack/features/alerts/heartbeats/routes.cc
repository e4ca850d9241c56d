#include "slack/features/alerts/heartbeats/routes.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/media_type.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/salvage.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"

namespace slack::alerts {

namespace {

constexpr std::size_t kJobOutputBytesMax = 300;  // A page has room for this.

enum class BeatKind { kSuccess, kFailure, kNone };

bool is_failure_word(std::string_view word) {
  return std::ranges::contains(std::array{"down", "fail", "failed", "failure", "error"},
                               to_lower(word));
}

// Jobs that were written for Healthchecks add "/fail", "/start" or their exit code to the path,
// and those for Uptime Kuma add "?status=down". Returns nothing for another path.
std::optional<BeatKind> kind_of_beat(const RouteRequest& request) {
  if (is_failure_word(request.query.at("status"))) return BeatKind::kFailure;
  if (request.parts.size() > 1) {
    const std::string result = to_lower(request.parts.at(1));
    if (result == "start" || result == "log") return BeatKind::kNone;
    const auto code = crdt::parse_integer<std::int64_t>(result);
    if (!code && !is_failure_word(result)) return std::nullopt;
    return code == 0 ? BeatKind::kSuccess : BeatKind::kFailure;
  }
  const auto body = parse_sent_body(request.body.substr(0, kEventBodyBytesMax));
  const std::string in_body = body ? to_lower(string_at(*body, "status")) : "";
  if (is_failure_word(in_body)) return BeatKind::kFailure;
  // Alertmanager reports the end of its Watchdog alert when Prometheus has stopped.
  return in_body == "resolved" ? BeatKind::kNone : BeatKind::kSuccess;
}

// Returns the end of the body, where a log has its error, without what looks like a credential.
std::string job_output(const RouteRequest& request) {
  const std::string body = recode_text(request.body, stated_charset(request.headers.at(0)));
  std::string_view text = trim(body);
  if (text.empty()) text = request.query.at("msg");
  text.remove_prefix(text.size() - std::min(text.size(), kSampleBytesMax / 2));
  std::string whole(trim(sample_of_text(printable_text(escape_other_bytes(text)))));
  if (whole.size() <= kJobOutputBytesMax) return whole;
  const std::size_t first = whole.size() - kJobOutputBytesMax;
  const std::size_t blank = whole.find_first_of(" \n", first);
  return "…" + to_valid_utf8(whole.substr(blank == whole.npos ? first : blank));
}

RouteResponse receive_beat(FeatureContext& context, const RouteRequest& request, bool is_opsgenie) {
  const std::string name = to_lower(request.parts.at(0));
  const auto state = load_heartbeat(context, name);
  if (!state) return error_response(503, state.error().message);
  if (!state->heartbeat) {
    return error_response(404, "there is no heartbeat " + quote_typed(name) +
                                   "; declare it under \"heartbeats\" with `muster apply`");
  }
  const auto kind = kind_of_beat(request);
  if (!kind)
    return error_response(404,
                          "a heartbeat's name can be followed by /fail, /start or an exit code");
  const bool counts = kind == BeatKind::kSuccess;
  const auto failure =
      kind == BeatKind::kFailure ? std::optional(job_output(request)) : std::nullopt;
  if (kind != BeatKind::kNone && !store_beat(context, name, request.caller.name, failure)) {
    return error_response(503, "this peer could not store the heartbeat; try another one");
  }
  if (counts) context.count("heartbeats_received");
  nlohmann::json reply{{"heartbeat", name}, {"counted", counts}};
  if (!is_opsgenie) return json_response(reply);
  reply.update({{"result", "PONG - Heartbeat received"}, {"took", 0}, {"requestId", name}});
  return json_response(reply, 202);
}

}  // namespace

RouteResponse serve_beat(FeatureContext& context, const RouteRequest& request) {
  return receive_beat(context, request, /*is_opsgenie=*/false);
}

RouteResponse serve_opsgenie_ping(FeatureContext& context, const RouteRequest& request) {
  return receive_beat(context, request, /*is_opsgenie=*/true);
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
    const crdt::WallTime due = state->due(oncall::view_of(context).utc_offset);
    const bool seen = state->beat != crdt::WallTime();
    const bool missing = state->missed.contains(state->beat) || due <= context.cluster_time();
    all.push_back(
        {{"name", name},
         {"state", missing ? "missing"
                   : seen  ? "ok"
                           : "new"},
         {"service", text_or_null(heartbeat->service)},
         {"every", crdt::compact_duration(heartbeat->every)},
         {"grace", crdt::compact_duration(heartbeat->grace)},
         {"last_at", seen ? nlohmann::json(timestamp_text(state->beat)) : nlohmann::json()},
         {"due_at", timestamp_text(due)}});
  }
  return json_response({{"heartbeats", std::move(all)}});
}

}  // namespace slack::alerts
