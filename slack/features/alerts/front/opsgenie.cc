#include "slack/features/alerts/front/opsgenie.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/front/senders.h"
#include "slack/features/alerts/store/events.h"

namespace slack::alerts {
namespace {

struct OpsgenieAction {
  std::string_view path;
  std::string_view description;
  EventAction action = EventAction::kAmend;
  // For kAmend: the text's key in the body, and its place in the event.
  std::string_view key{};
  std::string AlertEvent::*text = nullptr;
};

constexpr OpsgenieAction kOpsgenieActions[] = {
    {"/v2/alerts/{}/close", "Close an Opsgenie alert", EventAction::kResolve},
    {"/v2/alerts/{}/acknowledge", "Acknowledge an Opsgenie alert", EventAction::kAcknowledge},
    {"/v2/alerts/{}/unacknowledge", "Take that back", EventAction::kUnacknowledge},
    {"/v2/alerts/{}/notes", "Add a note to an Opsgenie alert", EventAction::kAmend, "note",
     &AlertEvent::note},
    {"/v2/alerts/{}/message", "Change an Opsgenie alert's title", EventAction::kAmend, "message",
     &AlertEvent::title},
    {"/v2/alerts/{}/description", "Change an Opsgenie alert's description", EventAction::kAmend,
     "description", &AlertEvent::description},
    {kOpsgeniePriorityPath, "Change an Opsgenie alert's priority", EventAction::kAmend, "priority",
     &AlertEvent::severity},
};

}  // namespace

std::vector<Route> opsgenie_routes(std::size_t body_bytes_max) {
  std::vector<Route> routes{
      {"POST", kOpsgenieCreatePath, Access::kAlerts, "Create an Opsgenie alert", body_bytes_max},
      {"GET", kOpsgenieRequestPath, Access::kAlerts, "Show the status of an Opsgenie request"}};
  for (const OpsgenieAction& one : kOpsgenieActions) {
    routes.push_back({"POST", one.path, Access::kAlerts, one.description, body_bytes_max});
    if (one.key == "message" || one.key == "description" || one.key == "priority")
      routes.push_back({"PUT", one.path, Access::kAlerts, one.description, body_bytes_max});
  }
  return routes;
}

crdt::Result<AlertEvent> read_opsgenie_action(const RouteRequest& request,
                                              std::string_view charset) {
  const OpsgenieAction& chosen =
      *std::ranges::find(kOpsgenieActions, request.route.path, &OpsgenieAction::path);
  const auto alias = decode_path_part(request.parts.at(0));
  if (!alias) return crdt::Error("the URL is malformed; encode special characters as %XX");
  AlertEvent event{chosen.action, decode_text(trim(*alias), charset)};
  if (!is_utf8(*alias)) event.former_key = to_valid_utf8(trim(*alias));
  if (chosen.text == nullptr) return event;
  const auto body = parse_event_body(decode_body(request.body, charset));
  if (!body) return body.error();
  event.*chosen.text = scalar_text(child(*body, chosen.key));
  if (chosen.path == kOpsgeniePriorityPath && event.severity.empty())
    return crdt::Error(R"($.priority: is missing; expected "P1" to "P5")");
  return event;
}

crdt::Result<Receipt> receive_opsgenie_priority(Intake& intake, const AlertEvent& change) {
  intake.recording.actor = event_actor("opsgenie");
  const auto sender = sender_for(intake, change);
  if (!sender) return sender.error();
  intake.token = *sender;
  const auto record = load_record(intake.recording.context,
                                  key_state_key(intake.recording.actor, intake.token, change.key));
  if (!record) return record.error();
  const std::optional<AlertDetails>& details = record->details;
  if (!details || !record->firing()) return Receipt{IntakeAction::kUnmatched, {}, change.key};
  const Alert& alert = details->alert;
  auto trigger =
      read_opsgenie_alert({{"alias", change.key},
                           {"message", alert.title.empty() ? change.key : alert.title},
                           {"description", label_value(alert.annotations, "description")},
                           {"priority", change.severity}});
  if (!trigger) return trigger.error();
  trigger->labels = alert.labels;
  trigger->note = label_value(alert.annotations, "note");
  if (!alert.links.empty()) trigger->url = alert.links.front().url;
  return receive_event(intake, *trigger);
}

RouteResponse serve_opsgenie_request_status(const RouteRequest& request) {
  const std::string_view sent = request.parts.at(0);
  const std::string id = to_valid_utf8(decode_path_part(sent).value_or(std::string(sent)));
  const nlohmann::json data{{"success", true},
                            {"isSuccess", true},
                            {"status", "Processed"},
                            {"alertId", id},
                            {"alias", id}};
  return json_response({{"data", data}, {"took", 0}, {"requestId", id}});
}

}  // namespace slack::alerts
