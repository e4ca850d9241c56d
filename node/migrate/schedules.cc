#include "node/migrate/schedules.h"

#include <algorithm>

#include "crdt/document/leaf.h"
#include "node/os/time_zone.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/entries/schedule.h"
#include "slack/domain/oncall/entries/values.h"

namespace node::migrate {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using slack::oncall::Zone;

std::string layer_name(const std::string& name) {
  return slack::to_valid_utf8(name.substr(0, slack::oncall::kLayerNameCharsMax));
}

// Keeps the earliest that fit, in their order.
void limit_overrides(Entry& entry, json& value) {
  if (!value.contains("overrides")) return;
  std::vector<std::pair<std::string, std::size_t>> sizes;  // By start.
  json::array_t overrides = std::exchange(value["overrides"], json::array());
  for (const json& one : overrides)
    sizes.emplace_back(one["start"], slack::json_text(one).size() + 1);
  std::ranges::sort(sizes);
  std::size_t bytes = slack::json_text(value).size();
  for (std::size_t count = 0; count < sizes.size(); ++count) {
    bytes += sizes[count].second;
    if (count < slack::oncall::kScheduleEntriesMax && bytes <= crdt::kValueBytesMax) continue;
    std::erase_if(overrides, [&](const json& one) { return one["start"] >= sizes[count].first; });
    entry.note("The overrides from " + sizes[count].first +
               " on do not fit into the file. Add them in the console.");
    break;
  }
  value["overrides"] = std::move(overrides);
}

bool gives(const json& value, const Rendering& rendering) {
  const auto schedule = slack::parse_input(slack::json_text(value), slack::oncall::read_schedule);
  return schedule && rendering.is_usable() && differences(*schedule, rendering).empty();
}

json snapshot_of(ScheduleDraft draft, Rendering rendering) {
  draft.value()["layers"] = json::array();
  draft.value().erase("overrides");
  std::ranges::sort(rendering.shifts, {},
                    [](const RenderedShift& one) { return std::tie(one.time, one.person); });
  for (const auto& [time, person] : rendering.shifts) {
    if (slack::is_handle(person))
      draft.add_override(time.first, time.second, person, {{"adds", true}});
  }
  return std::move(draft.value());
}

}  // namespace

ScheduleDraft::ScheduleDraft(Account& account, Entry& entry, const std::string& zone)
    : account_(account), entry_(entry), zone_(utc_offset_of(zone, {}) ? zone : "UTC") {
  value_ = {{"zone", zone_}, {"layers", json::array()}};
  if (!zone.empty() && zone != zone_) give_up("the time zone " + slack::quote_typed(zone));
}

std::optional<LocalTime> ScheduleDraft::local(std::optional<crdt::WallTime> time,
                                              const std::string& zone) const {
  if (!time) return std::nullopt;
  return Zone(zone.empty() ? zone_ : zone, utc_offset_of).local_time(*time);
}

std::string ScheduleDraft::person(const std::string& id) {
  return account_.need(Section::kPeople, id, entry_);
}

bool ScheduleDraft::is_over(std::optional<crdt::WallTime> end) {
  if (!end || *end > account_.since()) return false;
  const std::string remark = "Rotations and shifts that have ended are left out.";
  if (!std::ranges::contains(entry_.remarks, remark)) entry_.remarks.push_back(remark);
  return true;
}

void ScheduleDraft::add_layers(const crdt::Result<json>& layers, const std::string& name,
                               bool joins, const std::string& zone) {
  if (!layers) return give_up(layers.error().message);
  if (!zone.empty() && !utc_offset_of(zone, {}))
    return give_up("the time zone " + slack::quote_typed(zone));
  for (json layer : *layers) {
    if (!name.empty()) layer["name"] = layer_name(name);
    if (!zone.empty() && zone != zone_) layer["zone"] = zone;
    if (std::exchange(joins, true) && !value_["layers"].empty()) layer["with_previous"] = true;
    value_["layers"].push_back(std::move(layer));
  }
}

void ScheduleDraft::add_override(std::optional<crdt::WallTime> start,
                                 std::optional<crdt::WallTime> end, const std::string& person,
                                 json keys) {
  if (!start || !end) return give_up("an override without a start or an end");
  end = std::min(*end, slack::oncall::kLatestTime - std::chrono::days(1));
  if (*end <= std::max(*start, account_.since())) return;
  if (keys.contains("layer")) {
    keys["layer"] = layer_name(keys["layer"]);
    const auto has_name = [&](const json& layer) { return child(layer, "name") == keys["layer"]; };
    if (std::none_of(value_["layers"].begin(), value_["layers"].end(), has_name)) return;
  }
  keys["user"] = person.empty() ? json() : json(person);
  keys["start"] = slack::timestamp_text(*start);
  keys["end"] = slack::timestamp_text(*end);
  value_["overrides"].push_back(std::move(keys));
}

void ScheduleDraft::give_up(const std::string& what) {
  if (obstacle_.empty()) obstacle_ = what;
}

ScheduleDraft ScheduleDraft::with_elapsed_hours() const {
  ScheduleDraft copy = *this;
  Zone zone(zone_, utc_offset_of);
  for (json& layer : copy.value_["layers"]) {
    if (!layer["period"].contains("hours") || layer.contains("restrictions") ||
        layer.contains("zone"))
      continue;
    layer["zone"] = "UTC";
    for (const char* key : {"start", "effective_from", "end"}) {
      if (const auto time = slack::parse_local_time(string_at(layer, key)))
        layer[key] = local_text(local(zone.instant(*time), "UTC").value_or(*time));
    }
  }
  return copy;
}

void put_schedule(Account& account, Entry& entry, std::vector<ScheduleDraft> readings,
                  Rendering rendering) {
  for (ScheduleDraft& draft : readings) {
    limit_overrides(entry, draft.value());
    if (const auto valid = entry.check(draft.value()); !valid)
      draft.give_up("it (" + valid.error().message + ')');
  }
  auto chosen = std::ranges::find_if(readings, [&](ScheduleDraft& draft) {
    return draft.obstacle().empty() && gives(draft.value(), rendering);
  });
  if (chosen == readings.end()) chosen = readings.begin();
  json value = chosen->value();
  if (!chosen->obstacle().empty()) {
    value = snapshot_of(*chosen, rendering);
    entry.note("Muster cannot express " + chosen->obstacle() + ". The file has only a copy of " +
               account.product() + "'s shifts, and NOBODY IS ON CALL after " +
               slack::timestamp_text(rendering.range.second) + ". Write `layers` before then.");
    limit_overrides(entry, value);
  }
  entry.put(std::move(value));
  entry.rendering = std::move(rendering);
}

std::string rendered_person(Account& account, const std::string& id) {
  const std::string handle = account.name_of(Section::kPeople, id);
  return handle.empty() ? "the user " + slack::quote_typed(id) : handle;
}

}  // namespace node::migrate
