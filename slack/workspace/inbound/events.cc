#include "slack/workspace/inbound/events.h"

#include <chrono>
#include <limits>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/inbound/message_text.h"

namespace slack {
namespace {

using nlohmann::json;

constexpr std::int64_t kSecondsMax = 100'000'000'000;  // Some 3,000 years: no overflow as micros.

// The first authorization says for whom Slack delivers this; Slack sends one at most.
bool enterprise_install(const json& envelope) {
  const json* authorizations = member(envelope, "authorizations");
  return authorizations != nullptr && authorizations->is_array() && !authorizations->empty() &&
         true_at(authorizations->front(), "is_enterprise_install");
}

Request parse_callback(const json& envelope, std::string_view body, crdt::WallTime signed_at) {
  const json* event = member(envelope, "event");
  if (event == nullptr || !event->is_object()) {
    return Rejection{400, "the event_callback has no event"};
  }
  EventCallback callback;
  callback.api_app_id = string_at(envelope, "api_app_id");
  callback.team_id = string_at(envelope, "team_id");
  callback.enterprise_id = string_at(envelope, "enterprise_id");
  for (const json& authorization : child(envelope, "authorizations")) {
    if (!callback.enterprise_id.empty()) break;
    callback.enterprise_id = string_at(authorization, "enterprise_id");
  }
  callback.is_enterprise_install = enterprise_install(envelope) && !callback.enterprise_id.empty();
  callback.event_id = string_at(envelope, "event_id");
  callback.event_type = string_at(*event, "type");
  callback.event_json = event->dump();
  callback.signed_at = signed_at;
  const auto seconds = number_at(envelope, "event_time");
  const bool sound = seconds && *seconds >= 0 && *seconds <= kSecondsMax;
  callback.event_time = sound ? crdt::WallTime(std::chrono::seconds(*seconds)) : signed_at;
  const std::string installation = callback.tenant().installation();
  // Without an id the body is the best name: a retry repeats it.
  const std::string_view occasion =
      callback.event_id.empty() ? body : std::string_view(callback.event_id);
  callback.id = crdt::request_id_of({callback.api_app_id, installation, occasion});
  if (callback.event_type == "app_mention") {
    callback.id = message_request_id(string_at(*event, "channel"), string_at(*event, "ts"));
  }
  // On Enterprise Grid, the envelope can name another workspace than the one that has the app.
  for (const json& authorization : child(envelope, "authorizations")) {
    if (auto team = string_at(authorization, "team_id"); !team.empty()) callback.team_id = team;
    // In a shared channel, it can also name another organization.
    if (member(authorization, "enterprise_id") != nullptr) {
      callback.enterprise_id = string_at(authorization, "enterprise_id");
    }
    if (true_at(authorization, "is_bot"))
      callback.bot_user_id = string_at(authorization, "user_id");
  }
  return callback;
}

}  // namespace

crdt::RequestId message_request_id(std::string_view channel, std::string_view ts) {
  return crdt::request_id_of({"message", channel, ts});
}

UserMessage read_message(const json& message) {
  std::string app = message.contains("bot_id") ? string_at(message, "username") : "";
  if (app.empty()) app = string_at(child(message, "bot_profile"), "name");
  return {string_at(message, "ts"), string_at(message, "user"), message_text(message),
          string_at(message, "thread_ts"), std::move(app)};
}

Request parse_event(std::string_view body, crdt::WallTime signed_at) {
  const auto envelope = parse_json(body);
  if (!envelope || !envelope->is_object()) {
    return Rejection{400, "the body " + json_limit_exceeded(body).value_or("is not a JSON object")};
  }
  const std::string type = string_at(*envelope, "type");
  if (type == "url_verification") {
    const std::string challenge = string_at(*envelope, "challenge");
    if (challenge.empty()) return Rejection{400, "the url_verification has no challenge"};
    return UrlVerification{challenge};
  }
  if (type == "event_callback") return parse_callback(*envelope, body, signed_at);
  if (type == "app_rate_limited") {
    return AppRateLimited{string_at(*envelope, "team_id"),
                          number_at(*envelope, "minute_rate_limited").value_or(0)};
  }
  return UnknownEvent{type};
}

}  // namespace slack
