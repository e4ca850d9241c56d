#include "node/feed/event_json.h"

#include "slack/text/calendar.h"
#include "slack/text/json_writer.h"

namespace node {

std::string event_json(std::string_view incident, const slack::incident::Activity& activity,
                       std::size_t index) {
  const slack::incident::Event& event = activity.events.at(index);
  const std::string request = to_string(activity.request);
  std::string out;
  slack::JsonWriter json(out);
  const auto field_or_null = [&json](std::string_view name, std::string_view text) {
    text.empty() ? json.key(name).raw("null") : json.field(name, text);
  };
  // One request can write to two incidents.
  json.begin_object().field("id",
                            std::string(incident) + '/' + request + '/' + std::to_string(index));
  json.field("incident", incident).field("type", name_of(event.type));
  const std::chrono::sys_seconds time{
      std::chrono::seconds(slack::incident::unix_seconds(activity.time))};
  const auto day = std::chrono::floor<std::chrono::days>(time);
  json.field("time", slack::date_text(day) + 'T' + slack::clock_text(time - day) + 'Z');
  if (activity.actor.empty()) {
    json.key("actor").raw("null");
  } else {
    json.key("actor").begin_object().field("id", activity.actor).end_object();
  }
  json.field("request", request).key("order").begin_array();
  json.raw(std::to_string(activity.order.second)).raw(std::to_string(activity.order.clock));
  json.string(request).raw(std::to_string(index)).end_array();
  field_or_null("task", event.task);
  field_or_null("number", event.label);
  field_or_null("subject", event.subject);
  field_or_null("old", event.before);
  field_or_null("new", event.after);
  if (activity.undoes != crdt::RequestId{}) json.field("undoes", to_string(activity.undoes));
  if (activity.command) json.field("command", *activity.command);
  json.end_object();
  return out;
}

}  // namespace node
