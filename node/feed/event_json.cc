#include "node/feed/event_json.h"

#include "slack/feature/timeline_key.h"
#include "slack/incident/model/channel_key.h"
#include "slack/text/calendar.h"
#include "slack/text/json_writer.h"

namespace node {

namespace {

// Sorts the records of one request as slack::incident::ActivityOrder prefers them.
std::string request_version(crdt::BytesView key, const slack::incident::Activity& activity) {
  const auto four_bytes = [](std::uint64_t number) { return crdt::big_endian(number).substr(4); };
  const crdt::Bytes rank =
      four_bytes(activity.order.second) + four_bytes(activity.order.clock) +
      four_bytes(static_cast<std::uint64_t>(slack::incident::unix_seconds(activity.time))) +
      crdt::Bytes(key.substr(key.size() - 8));
  return crdt::to_hex(activity.command ? crdt::Bytes(rank.size(), '\xff') : rank);
}

}  // namespace

std::string event_json(crdt::BytesView key, const slack::incident::Activity& activity,
                       std::size_t index) {
  const slack::incident::Event& event = activity.events.at(index);
  const std::string_view incident =
      slack::timeline_document(key).substr(slack::incident::kChannelKeyPrefix.size());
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
  json.field("time", slack::timestamp_text(activity.time));
  if (activity.actor.empty()) {
    json.key("actor").raw("null");
  } else {
    json.key("actor").begin_object().field("id", activity.actor).end_object();
  }
  json.field("request", request).field("version", request_version(key, activity));
  json.key("order").begin_array();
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
