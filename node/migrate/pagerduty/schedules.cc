#include "node/migrate/pagerduty/schedules.h"

#include <algorithm>

#include "crdt/base/parse_integer.h"
#include "node/migrate/schedules.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate::pagerduty {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using std::chrono::seconds;

constexpr std::chrono::days kOverridesAhead{365};

std::string between(Interval range) {
  return slack::encode_form({{"since", slack::timestamp_text(range.first)},
                             {"until", slack::timestamp_text(range.second)}});
}

std::string override_query(const Account& account) {
  return "?overflow=true&" + between({account.since(), account.range().first + kOverridesAhead});
}

void set_first_team(Account& account, ScheduleDraft& draft, const json& schedule) {
  const json& teams = child(schedule, "teams");
  if (teams.is_array() && !teams.empty())
    account.set_owner(draft.value(), string_at(teams[0], "id"));
}

void add_layer(ScheduleDraft& draft, const json& layer) {
  if (draft.is_over(instant_at(layer, "end"))) return;
  const auto start = draft.local(instant_at(layer, "rotation_virtual_start"));
  if (!start) return draft.give_up("a layer without a start");
  Rotation rotation{.start = *start,
                    .turn = seconds(count_at(layer, "rotation_turn_length_seconds")),
                    .from = draft.local(instant_at(layer, "start")),
                    .until = draft.local(instant_at(layer, "end"))};
  for (const json& user : child(layer, "users"))
    rotation.people.push_back({draft.person(id_at(user, "user"))});
  for (const json& one : child(layer, "restrictions")) {
    const auto from = slack::parse_clock(string_at(one, "start_time_of_day"));
    const seconds length(count_at(one, "duration_seconds"));
    if (!from || length == seconds(0)) return draft.give_up("a restriction without a time");
    const bool is_daily = string_at(one, "type") == "daily_restriction";
    const auto day = static_cast<std::size_t>(count_at(one, "start_day_of_week") % 7);
    add_restriction(rotation.restrictions, is_daily ? Weekdays().set() : Weekdays().set(day), *from,
                    std::min<seconds>(length, std::chrono::days(is_daily ? 1 : 7)));
  }
  draft.add_layers(layers_of(std::move(rotation)), string_at(layer, "name"), false);
}

// Restrictions come in the zone of the request, without an offset.
void convert_layered(Reader& api, Account& account, Entry& entry, const json& item) {
  const std::string path = path_of("/schedules", item);
  const std::string zone = string_at(item, "time_zone");
  const json schedule = child(
      api.get(path + '?' + between(account.range()) + '&' + slack::form_encode("time_zone", zone)),
      "schedule");
  ScheduleDraft draft(account, entry, zone);
  set_first_team(account, draft, schedule);
  const json& layers = child(schedule, "schedule_layers");
  // The first layer wins there, and the last one here.
  std::for_each(layers.rbegin(), layers.rend(), [&](const json& one) { add_layer(draft, one); });
  for (const json& one : api.list(path + "/overrides" + override_query(account), "overrides")) {
    draft.add_override(instant_at(one, "start"), instant_at(one, "end"),
                       draft.person(id_at(one, "user")));
  }
  const json& shifts = child(child(schedule, "final_schedule"), "rendered_schedule_entries");
  Rendering rendering{.range = account.range(), .is_readable = shifts.is_array()};
  for (const json& one : shifts) {
    rendering.add(instant_at(one, "start"), instant_at(one, "end"),
                  rendered_person(account, id_at(one, "user")));
  }
  put_schedule(account, entry, {draft, draft.with_elapsed_hours()}, std::move(rendering));
}

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    parts.emplace_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

// Reads a line such as "RRULE:FREQ=WEEKLY;BYDAY=MO,TU". Returns false if it says anything else.
bool read_recurrence(const std::string& line, Recurrence& shifts) {
  constexpr std::string_view kPrefix = "rrule:";
  if (!line.starts_with(kPrefix) || !shifts.frequency.empty()) return false;
  for (const std::string& part : split_at(std::string_view(line).substr(kPrefix.size()), ';')) {
    const std::string value = part.substr(part.find('=') + 1);
    if (part.starts_with("freq=")) {
      shifts.frequency = value;
    } else if (part.starts_with("interval=")) {
      shifts.interval = crdt::parse_integer<int>(value).value_or(0);
    } else if (const auto first = slack::parse_weekday(value, kWeekdayCodeChars);
               first && part.starts_with("wkst=")) {
      shifts.week_start = *first;
    } else if (!part.starts_with("byday=")) {
      return false;
    }
    for (const std::string& name : split_at(part.starts_with("byday=") ? value : "", ',')) {
      const auto day = slack::parse_weekday(name, kWeekdayCodeChars);
      if (!day) return false;
      shifts.days.set(day->c_encoding());
    }
  }
  return !shifts.frequency.empty();
}

std::string member_of(ScheduleDraft& draft, const json& member) {
  const std::string id = string_at(member, "user_id");
  return id.empty() ? "" : draft.person(id);
}

void add_event(ScheduleDraft& draft, const json& event, const std::string& name) {
  if (draft.is_over(instant_at(event, "effective_until"))) return;
  const std::string zone = string_at(child(event, "start_time"), "time_zone");
  const auto start = draft.local(instant_at(child(event, "start_time"), "date_time"), zone);
  const auto end = draft.local(instant_at(child(event, "end_time"), "date_time"), zone);
  if (!start || !end) return draft.give_up("an event without a start or an end");
  const json& strategy = child(event, "assignment_strategy");
  Recurrence shifts{.start = *start,
                    .length = *end - *start,
                    .shifts_per_turn = static_cast<std::size_t>(
                        std::max<std::int64_t>(count_at(strategy, "shifts_per_member"), 1)),
                    .from = draft.local(instant_at(event, "effective_since"), zone),
                    .until = draft.local(instant_at(event, "effective_until"), zone)};
  for (const json& line : child(event, "recurrence")) {
    const std::string text = line.is_string() ? line.get<std::string>() : "";
    if (!read_recurrence(slack::to_lower(text), shifts))
      return draft.give_up("the recurrence " + slack::quote_typed(text));
  }
  const bool takes_all = string_at(strategy, "type").starts_with("every_member");
  for (const json& member : child(strategy, "members")) {
    if (!takes_all || shifts.people.empty()) shifts.people.emplace_back();
    shifts.people.back().push_back(member_of(draft, member));
  }
  draft.add_layers(layers_of(shifts), name, true, zone);
}

// `names` has the name of each rotation's layers, by its id.
void add_changes(Reader& api, const std::string& path, const std::string& query,
                 const std::map<std::string, std::string>& names, ScheduleDraft& draft) {
  const json shifts = api.list(path + "/custom_shifts" + query, "custom_shifts");
  const json overrides = api.list(path + "/overrides" + query, "overrides");
  for (const json& shift : shifts) {
    for (const json& one : child(shift, "assignments")) {
      const std::string person = member_of(draft, child(one, "member"));
      if (person.empty()) continue;
      draft.add_override(instant_at(shift, "start_time"), instant_at(shift, "end_time"), person,
                         {{"adds", true}});
    }
  }
  for (const json& one : overrides) {
    const std::string replaced = member_of(draft, child(one, "overridden_member"));
    json keys = replaced.empty() ? json{{"adds", true}} : json{{"replaces", replaced}};
    if (const auto name = names.find(string_at(one, "rotation_id")); name != names.end())
      keys["layer"] = name->second;
    draft.add_override(instant_at(one, "start_time"), instant_at(one, "end_time"),
                       member_of(draft, child(one, "overriding_member")), std::move(keys));
  }
}

void convert_shift_based(Reader& api, Account& account, Entry& entry, const json& item) {
  const std::string path = path_of("/v3/schedules", item);
  const json schedule = child(
      api.get(path + "?include%5B%5D=final_schedule&" + between(account.range())), "schedule");
  ScheduleDraft draft(account, entry, string_at(schedule, "time_zone"));
  set_first_team(account, draft, schedule);
  std::map<std::string, std::string> names;
  std::size_t count = 0;
  for (const json& rotation : child(schedule, "rotations")) {
    const std::string name = "Rotation " + std::to_string(++count);
    names[string_at(rotation, "id")] = name;
    for (const json& event : child(rotation, "events")) add_event(draft, event, name);
  }
  names.erase("");
  add_changes(api, path, override_query(account) + "&limit=100", names, draft);
  const json& shifts = child(child(schedule, "final_schedule"), "computed_shift_assignments");
  Rendering rendering{.range = account.range(), .is_readable = shifts.is_array()};
  for (const json& one : shifts) {
    const std::string id = string_at(child(one, "member"), "user_id");
    if (id.empty()) continue;
    rendering.add(instant_at(one, "start_time"), instant_at(one, "end_time"),
                  rendered_person(account, id));
  }
  put_schedule(account, entry, {draft, draft.with_elapsed_hours()}, std::move(rendering));
}

}  // namespace

void add_schedules(Reader& api, Account& account) {
  json schedules = api.list("/schedules?limit=100", "schedules");
  for (const json& item :
       api.list("/v3/schedules?limit=100", "schedules", "shift-based schedules")) {
    schedules.push_back({{"id", string_at(item, "id")},
                         {"name", string_at(item, item.contains("name") ? "name" : "summary")},
                         {"is_v3", true}});
  }
  account.add(Section::kSchedules, schedules, "name", [&](Entry& entry, const json& item) {
    (slack::true_at(item, "is_v3") ? convert_shift_based : convert_layered)(api, account, entry,
                                                                            item);
  });
}

}  // namespace node::migrate::pagerduty
