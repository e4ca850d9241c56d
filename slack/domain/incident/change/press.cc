#include "slack/domain/incident/change/press.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/json_writer.h"

namespace slack::incident {
namespace {

crdt::RequestId request_from_hex(std::string_view hex) {
  const crdt::Bytes bytes = crdt::from_hex(hex);
  if (bytes.size() != 16) return {};
  return {crdt::from_big_endian(bytes.substr(0, 8)), crdt::from_big_endian(bytes.substr(8))};
}

}  // namespace

SetField set_if_unchanged(const crdt::Document& document, const FieldId& field,
                          std::string_view value) {
  return {field, std::string(value), version_of(document, field.path())};
}

std::string encode(const Press& press) {
  std::string out;
  JsonWriter json(out);
  json.begin_object();
  if (const auto* run = std::get_if<RunText>(&press.action)) {
    json.field("run", run->text);
    if (run->answer != crdt::RequestId{}) json.field("id", to_string(run->answer));
  } else if (const auto* undo = std::get_if<UndoRequest>(&press.action)) {
    json.field("undo", to_string(undo->request)).key("at").number(unix_seconds(undo->time));
  } else if (const auto* set = std::get_if<SetField>(&press.action)) {
    json.field("set", set->field.path()).field("to", set->value);
    if (set->shown) json.field("shown", encode(*set->shown));
  }
  if (!press.channel.empty()) json.field("in", press.channel);
  if (press.number > 0) json.key("n").number(press.number);
  if (press.is_confirmed) json.key("sure").number(1);
  json.end_object();
  return out;
}

std::optional<Press> decode_press(std::string_view value) {
  const auto json = parse_json(value);
  if (!json || !json->is_object()) return std::nullopt;
  Press press{Dismiss{}, string_at(*json, "in")};
  if (!press.channel.empty() && !is_slack_id(press.channel)) return std::nullopt;
  press.number = static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(number_at(*json, "n").value_or(0), 0, UINT32_MAX));
  press.is_confirmed = json->contains("sure");
  if (json->contains("run")) {
    press.action = RunText{string_at(*json, "run"), request_from_hex(string_at(*json, "id"))};
  } else if (json->contains("undo")) {
    const auto at = std::clamp<std::int64_t>(number_at(*json, "at").value_or(0), 0, UINT32_MAX);
    press.action = UndoRequest{request_from_hex(string_at(*json, "undo")),
                               crdt::WallTime(std::chrono::seconds(at))};
  } else if (json->contains("set")) {
    auto field = FieldId::from_path(string_at(*json, "set"));
    if (!field) return std::nullopt;
    SetField set{*std::move(field), string_at(*json, "to")};
    if (json->contains("shown")) set.shown = decode_version(string_at(*json, "shown"));
    if (json->contains("shown") && !set.shown) return std::nullopt;
    press.action = std::move(set);
  }
  return press;
}

}  // namespace slack::incident
