#include "slack/features/alerts/front/opsgenie.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/front/senders.h"
#include "slack/features/alerts/store/events.h"

namespace slack::alerts {

crdt::Result<AlertEvent> read_opsgenie_action(const OpsgenieAction& chosen,
                                              const RouteRequest& request,
                                              std::string_view charset) {
  const auto alias = decode_path_part(request.parts.at(0));
  if (!alias) return crdt::Error("the URL is malformed; encode special characters as %XX");
  AlertEvent event{chosen.action, escape_other_bytes(trim(*alias))};
  if (chosen.text == nullptr) return event;
  const auto body = parse_event_body(recode_text(request.body, charset));
  if (!body) return body.error();
  event.*chosen.text = scalar_text(child(*body, chosen.key));
  if (chosen.sets_priority() && event.severity.empty())
    return crdt::Error(R"($.priority: is missing; expected "P1" to "P5")");
  return event;
}

crdt::Result<Receipt> receive_opsgenie_priority(Intake& intake, const AlertEvent& change) {
  intake.recording.actor = event_actor("opsgenie");
  const auto sender = sender_for(intake, change);
  if (!sender) return sender.error();
  intake.token = *sender;
  const auto record = view_record(intake.recording.context,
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
