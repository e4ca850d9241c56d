#include "node/migrate/opsgenie/schedules.h"

#include <algorithm>

#include "node/migrate/people.h"
#include "node/migrate/schedules.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate::opsgenie {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using std::chrono::days;
using std::chrono::seconds;

bool add_period(json& list, const json& period, bool is_daily) {
  const auto time_of = [&](const std::string& edge) -> seconds {
    return std::chrono::hours(count_at(period, edge + "Hour")) +
           std::chrono::minutes(count_at(period, edge + "Min"));
  };
  const auto first = slack::parse_weekday(is_daily ? "monday" : string_at(period, "startDay"));
  const auto last = slack::parse_weekday(is_daily ? "monday" : string_at(period, "endDay"));
  if (!first || !last || !period.is_object() || time_of("start") >= days(1) ||
      time_of("end") > days(1))
    return false;
  seconds length = (*last - *first) + time_of("end") - time_of("start");
  if (length <= seconds(0)) length += days(is_daily ? 1 : 7);
  add_restriction(list, is_daily ? Weekdays().set() : Weekdays().set(first->c_encoding()),
                  time_of("start"), length);
  return true;
}

class Converter {
 public:
  Converter(Account& account, Entry& entry, const json& schedule)
      : account_(account), entry_(entry), schedule_(schedule) {}

  // Its rotations are on call together.
  ScheduleDraft draft(const json& overrides, const json& forwardings, bool skips_idle_turns) {
    ScheduleDraft draft(account_, entry_, string_at(schedule_, "timezone"));
    account_.set_owner(draft.value(), id_at(schedule_, "ownerTeam"));
    names_.clear();
    for (const json& rotation : child(schedule_, "rotations"))
      add_rotation(draft, rotation, skips_idle_turns);
    for (const json& one : overrides) add_override(draft, one);
    for (const json& rule : forwardings) {
      const std::string from = account_.name_of(Section::kPeople, id_at(rule, "fromUser"));
      if (!named_.contains(from)) continue;
      draft.add_override(instant_at(rule, "startDate"), instant_at(rule, "endDate"),
                         draft.person(id_at(rule, "toUser")), {{"replaces", from}});
    }
    return draft;
  }

  Rendering rendering(const json& timeline) {
    const Interval asked = account_.range();
    Rendering rendering{
        {std::max(asked.first, instant_at(timeline, "startDate").value_or(asked.first)),
         std::min(asked.second, instant_at(timeline, "endDate").value_or(asked.second))}};
    rendering.is_readable = child(timeline, "finalTimeline").is_object();
    for (const json& rotation : child(child(timeline, "finalTimeline"), "rotations")) {
      for (const json& period : child(rotation, "periods")) {
        for (const std::string& person : rendered_people(child(period, "recipient")))
          rendering.add(instant_at(period, "startDate"), instant_at(period, "endDate"), person);
      }
    }
    return rendering;
  }

 private:
  People rendered_people(const json& recipient) {
    const std::string type = string_at(recipient, "type");
    const std::string id = string_at(recipient, "id");
    if (type == "none" || recipient.is_null()) return {};
    if (type == "user") return {rendered_person(account_, id)};
    if (const Entry* team = type == "team" ? account_.find(Section::kTeams, id) : nullptr)
      return people_of(*team);
    return {"the " + type + ' ' + slack::quote_typed(string_at(recipient, "name"))};
  }

  People people_for(ScheduleDraft& draft, const json& participant) {
    const std::string type = string_at(participant, "type");
    const std::string id = string_at(participant, "id");
    People people;
    if (type == "user") {
      people = {draft.person(id)};
    } else if (const Entry* team = type == "team" ? account_.find(Section::kTeams, id) : nullptr) {
      people = people_of(*team);
      entry_.note("The turns of the team " + team->name +
                  " name its present members. Change them when the team changes.");
    } else if (type != "none") {
      entry_.note("The turns of the " + type + ' ' +
                  slack::quote_typed(string_at(participant, "name")) +
                  " have nobody. Name people for them.");
    }
    named_.insert(people.begin(), people.end());
    named_.erase("");
    return people;
  }

  void add_rotation(ScheduleDraft& draft, const json& item, bool skips_idle_turns) {
    if (draft.is_over(instant_at(item, "endDate"))) return;
    const auto start = draft.local(instant_at(item, "startDate"));
    const std::string type = string_at(item, "type");
    if (!start || (type != "hourly" && type != "daily" && type != "weekly"))
      return draft.give_up("a rotation of the type " + slack::quote_typed(type));
    const int hours = type == "hourly" ? 1 : type == "daily" ? 24 : 7 * 24;
    Rotation rotation{.start = *start,
                      .turn = std::chrono::hours(hours * count_at(item, "length", 1)),
                      .until = draft.local(instant_at(item, "endDate")),
                      .skips_idle_turns = skips_idle_turns};
    for (const json& one : child(item, "participants"))
      rotation.people.push_back(people_for(draft, one));
    if (!add_periods(rotation.restrictions, child(item, "timeRestriction")))
      return draft.give_up("a restriction without a day or a time");
    std::string name = string_at(item, "name");
    const auto has_name = [&](const auto& other) { return other.second == name; };
    if (name.empty() || std::ranges::any_of(names_, has_name))
      name.insert(0, "Rotation " + std::to_string(names_.size() + 1) + (name.empty() ? "" : ": "));
    names_[string_at(item, "id")] = name;
    draft.add_layers(layers_of(std::move(rotation)), name, true);
  }

  void add_override(ScheduleDraft& draft, const json& item) {
    if (instant_at(item, "endDate").value_or(crdt::WallTime::max()) <= account_.since()) return;
    std::vector<json> scopes;
    if (child(item, "rotations").empty()) scopes.push_back(json::object());
    for (const json& rotation : child(item, "rotations")) {
      if (const auto name = names_.find(string_at(rotation, "id")); name != names_.end())
        scopes.push_back({{"layer", name->second}});
    }
    People people = people_for(draft, child(item, "user"));
    if (people.empty()) people.emplace_back();
    for (json& keys : scopes) {
      for (const std::string& person : people) {
        draft.add_override(instant_at(item, "startDate"), instant_at(item, "endDate"), person,
                           keys);
        keys["adds"] = true;
      }
    }
  }

  Account& account_;
  Entry& entry_;
  const json& schedule_;
  std::map<std::string, std::string> names_;  // Of layers, by the id of their rotation.
  std::set<std::string> named_;               // People.
};

void convert_schedule(Reader& api, Account& account, Entry& entry, const json& schedule,
                      const json& forwardings) {
  if (is_disabled(schedule))
    return entry.note("It is left out, because it is disabled. Add it by hand if you need it.");
  const std::string path = path_of("/v2/schedules", schedule);
  const json overrides = api.list(path + "/overrides", "data");
  // The timeline begins with a day of the schedule's zone, so it needs one more.
  const auto [from, to] = account.range();
  const json timeline =
      api.get(path + "/timeline?intervalUnit=days&" +
              slack::encode_form(
                  {{"interval", std::to_string(std::chrono::ceil<days>(to - from).count() + 1)},
                   {"date", slack::timestamp_text(from)}}));
  Converter converter(account, entry, schedule);
  const ScheduleDraft plain = converter.draft(overrides, forwardings, false);
  const ScheduleDraft skipping = converter.draft(overrides, forwardings, true);
  put_schedule(account, entry,
               {plain, skipping, plain.with_elapsed_hours(), skipping.with_elapsed_hours()},
               converter.rendering(child(timeline, "data")));
}

}  // namespace

bool add_periods(json& list, const json& restriction) {
  if (restriction.is_null()) return true;
  const bool is_daily = string_at(restriction, "type") == "time-of-day";
  if (child(restriction, "restriction").is_object())
    return add_period(list, child(restriction, "restriction"), is_daily);
  const json& periods = child(restriction, "restrictions");
  return std::all_of(periods.begin(), periods.end(),
                     [&](const json& period) { return add_period(list, period, is_daily); });
}

TeamSchedules add_schedules(Reader& api, Account& account) {
  const json forwardings = api.list("/v2/forwarding-rules", "data", "forwarding rules");
  for (const json& rule : forwardings) {
    Entry* person = account.find(Section::kPeople, id_at(rule, "fromUser"));
    if (person == nullptr || instant_at(rule, "endDate") <= account.since()) continue;
    person->note(
        "Their forwarding became overrides in their schedules. A step that names them or "
        "their team still pages them. Change such steps while they are away.");
  }
  TeamSchedules owned;
  account.add(Section::kSchedules, api.list("/v2/schedules?expand=rotation", "data"), "name",
              [&](Entry& entry, const json& item) {
                convert_schedule(api, account, entry, item, forwardings);
                if (!entry.value.is_null())
                  owned[id_at(item, "ownerTeam")].push_back(string_at(item, "id"));
              });
  return owned;
}

}  // namespace node::migrate::opsgenie
