#include "node/feed/event_json.h"

#include "slack/base/json/json_writer.h"
#include "slack/domain/incident/render/event_fields.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace node {

namespace {

// Sorts the records of one request as slack::incident::ActivityOrder prefers them.
std::string request_version(crdt::BytesView key, const slack::incident::Activity& activity) {
  const auto four_bytes = [](std::uint64_t number) { return crdt::big_endian(number).substr(4); };
  const crdt::Bytes sort_key =
      four_bytes(activity.order.second) + four_bytes(activity.order.clock) +
      four_bytes(static_cast<std::uint64_t>(slack::incident::unix_seconds(activity.time))) +
      crdt::Bytes(key.substr(key.size() - 8));
  return crdt::to_hex(activity.command ? crdt::Bytes(sort_key.size(), '\xff') : sort_key);
}

}  // namespace

std::string event_json(crdt::BytesView key, const slack::incident::Activity& activity,
                       std::size_t index) {
  const std::string_view incident =
      slack::timeline_document(key).substr(slack::documents::kIncident.prefix.size());
  const std::string request = to_string(activity.request);
  std::string out;
  slack::JsonWriter json(out);
  // One request can write to two incidents.
  json.begin_object().field("id",
                            std::string(incident) + '/' + request + '/' + std::to_string(index));
  json.field("incident", incident).field("version", request_version(key, activity));
  slack::incident::write_event_fields(json, activity, activity.events.at(index), index);
  json.end_object();
  return out;
}

}  // namespace node
