#include "slack/features/status/request_body.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_file.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::status_page {
namespace {

constexpr std::size_t kRequestWordCharsMax = 200;

// next_update() checks the length, after it has removed what cannot be shown.
std::string read_public_text(const ValueReader& value) {
  if (value.json().is_string()) return value.json().get<std::string>();
  value.fail_type("a string");
  return {};
}

Healths read_healths(const ValueReader& value, bool is_planned) {
  Healths healths;
  if (is_planned && value.json().is_array()) {
    for (const ValueReader& name : value.items(0, kComponentsMax))
      healths[name.text(1, kRequestWordCharsMax)] = Health::kUnderMaintenance;
    return healths;
  }
  if (!value.json().is_object())
    value.fail(R"(expected an object such as {"api": "major_outage"})");
  for (const std::string& name : value.keys()) {
    const auto health = health_named(value[name].text(1, kRequestWordCharsMax));
    if (!health) value[name].fail("expected one of " + comma_list(kHealthNames));
    healths[name] = health.value_or(Health::kOperational);
  }
  return healths;
}

PublishRequest read_publish_request(const ValueReader& root) {
  root.expect_keys({"at", "body", "components", "preview", "scheduled_for", "scheduled_until",
                    "source", "status", "title"});
  PublishRequest request;
  Publication& asked = request.publication;
  if (root["title"].present()) asked.title = read_public_text(root["title"]);
  if (root["body"].present()) asked.body = read_public_text(root["body"]);
  if (const ValueReader stage = root["status"]; stage.present()) {
    asked.stage = stage_named(stage.text(1, kRequestWordCharsMax));
    if (!asked.stage) stage.fail("expected one of " + comma_list(kStageNames));
  }
  for (const auto& [key, time] : {std::pair{"at", &asked.at},
                                  {"scheduled_for", &asked.starts},
                                  {"scheduled_until", &asked.ends}}) {
    if (root[key].present()) *time = oncall::read_instant(root[key]);
  }
  if (root["components"].present()) {
    asked.components = read_healths(root["components"],
                                    asked.ends || (asked.stage && is_maintenance(*asked.stage)));
  }
  if (root["source"].present()) request.source = root["source"].text(1, kRequestWordCharsMax);
  request.is_preview = root["preview"].present() && root["preview"].boolean();
  return request;
}

Correction read_correction(const ValueReader& root) {
  root.expect_keys({"body", "title"});
  Correction correction;
  if (root["title"].present()) correction.title = read_public_text(root["title"]);
  if (root["body"].present()) correction.body = read_public_text(root["body"]);
  return correction;
}

template <class Request>
crdt::Result<Request> parse_status_body(std::string_view body,
                                        Request (*read)(const ValueReader&)) {
  const auto json = parse_json_file(body);
  if (!json) return crdt::Error("the body is not valid JSON: " + json.error().message);
  if (!json->is_object()) return crdt::Error("the body must be a JSON object");
  std::optional<crdt::Error> error;
  Request request = read(ValueReader(*json, error));
  if (error) return *error;
  return request;
}

}  // namespace

crdt::Result<PublishRequest> parse_publish_request(std::string_view body) {
  return parse_status_body(body, read_publish_request);
}

crdt::Result<Correction> parse_correction(std::string_view body) {
  const auto asked = parse_status_body(body, read_correction);
  if (!asked) return asked.error();
  auto checked = checked_correction(*asked);
  if (!checked) return crdt::Error("$." + checked.error().message);
  return checked;
}

}  // namespace slack::status_page
