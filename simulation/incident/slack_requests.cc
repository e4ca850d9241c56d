#include "simulation/incident/slack_requests.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/fake/web_api.h"
#include "slack/workspace/inbound/events.h"

namespace simulation {

crdt::RequestId request_id_in(const std::string& body) {
  const auto id_of = [](std::string_view occasion) {
    return crdt::request_id_of({slack::fake::kAppId, slack::fake::SlackWebApi::kTeam, occasion});
  };
  if (body.starts_with('{')) {
    const nlohmann::json envelope = nlohmann::json::parse(body);
    const nlohmann::json& event = envelope.at("event");
    if (event.at("type") != "app_mention") return id_of(slack::string_at(envelope, "event_id"));
    return slack::message_request_id(slack::string_at(event, "channel"),
                                     slack::string_at(event, "ts"));
  }
  const auto form = slack::Form::parse(body);
  if (!form->has("payload")) return id_of(form->at("trigger_id"));
  return id_of(slack::string_at(nlohmann::json::parse(form->at("payload")), "trigger_id"));
}

node::HttpRequest http_request_of(const slack::fake::SignedRequest& sent) {
  node::HttpRequest request;
  request.method = "POST";
  request.target = sent.path();
  request.content_type = sent.content_type();
  request.timestamps = {sent.timestamp};
  request.signatures = {sent.signature};
  request.body = sent.body;
  return request;
}

}  // namespace simulation
