#include "node/migrate/oncall/schedules.h"

#include <algorithm>

#include "node/migrate/schedules.h"
#include "node/os/time_zone.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"

namespace node::migrate::oncall {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using std::chrono::days;

// One shift of the API: a rotation, a single event or an override.
class Shift {
 public:
  Shift(ScheduleDraft& draft, const json& item)
      : draft_(draft),
        item_(item),
        name_(string_at(item, "time_zone").empty() ? string_at(draft.value(), "zone")
                                                   : string_at(item, "time_zone")),
        zone_(name_, utc_offset_of) {}

  // Returns whether it has added a layer.
  bool add(bool joins, bool cuts_shifts) {
    const auto start = local_at("start");
    if (!start) draft_.give_up("a shift without a start");
    Recurrence shifts{.start = start.value_or(LocalTime()),
                      .length = std::chrono::seconds(count_at(item_, "duration")),
                      .cuts_shifts = cuts_shifts};
    const std::string type = string_at(item_, "type");
    if (type != "single_event" && type != "override") read_recurrence(shifts);
    const std::optional<LocalTime> last = shifts.frequency.empty() ? shifts.start : shifts.until;
    if (last && draft_.is_over(zone_.instant(*last + shifts.length))) return false;
    shifts.people = turns();
    if (type == "override") {
      add_override(shifts);
      return false;
    }
    const std::size_t before = draft_.value()["layers"].size();
    draft_.add_layers(layers_of(shifts), string_at(item_, "name"), joins, name_);
    return draft_.value()["layers"].size() > before;
  }

 private:
  // The API's times have no offset.
  std::optional<LocalTime> local_at(std::string_view key) {
    const auto time = slack::parse_local_time(string_at(item_, key));
    return time ? time : draft_.local(instant_at(item_, key), name_);
  }

  std::vector<People> turns() {
    const bool rolls = !child(item_, "rolling_users").empty();
    std::vector<People> all;
    for (const json& group :
         rolls ? child(item_, "rolling_users") : json::array({child(item_, "users")})) {
      People& people = all.emplace_back();
      for (const json& id : group)
        people.push_back(draft_.person(id.is_string() ? id.get<std::string>() : ""));
    }
    std::rotate(all.begin(),
                all.begin() + count_at(item_, "start_rotation_from_user_index") % std::ssize(all),
                all.end());
    return all;
  }

  void read_recurrence(Recurrence& shifts) {
    shifts.frequency = string_at(item_, "frequency");
    shifts.interval = std::max<std::int64_t>(count_at(item_, "interval"), 1);
    shifts.week_start = slack::parse_weekday(string_at(item_, "week_start"), kWeekdayCodeChars)
                            .value_or(std::chrono::Sunday);
    shifts.shifts_per_turn = shifts.frequency == "weekly" ? 0 : 1;
    shifts.from = local_at("rotation_start");
    shifts.until = local_at("until");
    for (const json& name : child(item_, "by_day")) {
      const auto day =
          slack::parse_weekday(name.is_string() ? name.get<std::string>() : "", kWeekdayCodeChars);
      if (day) shifts.days.set(day->c_encoding());
      if (!day) draft_.give_up("the day " + slack::json_text(name));
    }
    const unsigned day_of_month{
        std::chrono::year_month_day(std::chrono::floor<days>(shifts.start)).day()};
    const json& month_days = child(item_, "by_monthday");
    const bool is_implied =
        shifts.frequency == "monthly" && month_days == json::array({day_of_month});
    if (!child(item_, "by_month").empty() || (!month_days.empty() && !is_implied))
      draft_.give_up("shifts in chosen months, or on chosen days of the month");
  }

  void add_override(const Recurrence& shifts) {
    json keys = json::object();
    for (const std::string& person : shifts.people.front()) {
      draft_.add_override(zone_.instant(shifts.start), zone_.instant(shifts.start + shifts.length),
                          person, keys);
      keys["adds"] = true;
    }
  }

  ScheduleDraft& draft_;
  const json& item_;
  std::string name_;  // Of the zone.
  slack::oncall::Zone zone_;
};

void add_swap(Entry& entry, ScheduleDraft& draft, const json& swap) {
  if (string_at(swap, "status") == "open")
    entry.note("A swap that nobody has taken is left out. Ask again with `/ir oncall swap`.");
  if (string_at(swap, "status") != "taken") return;
  const std::string replaced = draft.person(id_at(swap, "beneficiary"));
  if (replaced.empty()) return;
  draft.add_override(instant_at(swap, "swap_start"), instant_at(swap, "swap_end"),
                     draft.person(id_at(swap, "benefactor")), {{"replaces", replaced}});
}

Rendering final_shifts(Reader& api, Account& account, const json& schedule) {
  const auto [from, to] = account.range();
  const auto date_of = [](crdt::WallTime time) {
    return slack::timestamp_text(time).substr(0, 10);
  };
  Rendering rendering{account.range()};
  for (const json& one : api.list(path_of("/api/v1/schedules", schedule) +
                                      "/final_shifts?perpage=100&start_date=" + date_of(from) +
                                      "&end_date=" + date_of(std::chrono::ceil<days>(to)),
                                  "results")) {
    rendering.add(instant_at(one, "shift_start"), instant_at(one, "shift_end"),
                  rendered_person(account, string_at(one, "user_pk")));
  }
  return rendering;
}

// A schedule of the type "web" recurs in UTC, whatever zone it is shown in. Shifts that were made
// in the browser are cut at their rotation's start and end, and those from the API are not.
void convert_schedule(Reader& api, Account& account, Entry& entry, const json& schedule,
                      const std::vector<json>& swaps) {
  const std::string type = string_at(schedule, "type");
  const json shifts =
      sorted_by(api.list("/api/v1/on_call_shifts/?perpage=100&" +
                             slack::form_encode("schedule_id", string_at(schedule, "id")),
                         "results"),
                "level");
  if (type == "web")
    entry.remarks.emplace_back(
        "Its handoffs follow UTC, as they did. Change `zone` to follow local clocks.");
  if (!string_at(schedule, "ical_url_overrides").empty())
    entry.note("The overrides in its iCal calendar are left out. Add them in the console.");
  std::vector<ScheduleDraft> readings;
  for (const bool cuts_shifts : {type == "web", type != "web"}) {
    ScheduleDraft& draft = readings.emplace_back(
        account, entry, type == "web" ? "UTC" : string_at(schedule, "time_zone"));
    if (type == "ical") draft.give_up("a schedule that follows an iCal calendar");
    account.set_owner(draft.value(), string_at(schedule, "team_id"));
    if (const std::string group = string_at(child(schedule, "slack"), "user_group_id");
        !group.empty())
      draft.value()["slack_group"] = group;
    std::int64_t level = -1;  // Of the last layer.
    for (const json& item : shifts) {
      if (Shift(draft, item).add(count_at(item, "level") == level, cuts_shifts))
        level = count_at(item, "level");
    }
    for (const json& swap : swaps) add_swap(entry, draft, swap);
  }
  put_schedule(account, entry, std::move(readings), final_shifts(api, account, schedule));
}

}  // namespace

void add_schedules(Reader& api, Account& account) {
  // By default, the list lacks the swaps that have begun.
  const std::string after =
      slack::timestamp_text(std::max(account.since() - days(365), crdt::WallTime()));
  std::map<std::string, std::vector<json>> swaps;
  for (const json& swap :
       api.list("/api/v1/shift_swaps/?perpage=100&" + slack::form_encode("starting_after", after),
                "results", "shift swaps")) {
    if (instant_at(swap, "swap_end") > account.since())
      swaps[id_at(swap, "schedule")].push_back(swap);
  }
  account.add(Section::kSchedules, api.list("/api/v1/schedules/?perpage=100", "results"), "name",
              [&](Entry& entry, const json& item) {
                convert_schedule(api, account, entry, item, swaps[string_at(item, "id")]);
              });
}

}  // namespace node::migrate::oncall
