#include "slack/features/paging/front/hours_report.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/csv.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/front/setup_report.h"

namespace slack::paging {
namespace {

using Intervals = std::vector<Interval>;

constexpr Restriction kNight{0b1111111, std::chrono::hours(22), std::chrono::hours(6)};
constexpr Restriction kWeekend{0b1000001};

struct PersonHours {
  std::string zone;
  std::set<std::string> schedules{};
  Intervals shifts{};
};

// Returns the hours that both have, with two decimals. Each is in order and without overlaps.
std::string common_hours(const Intervals& a, const Intervals& b) {
  crdt::WallClock::duration sum{};
  for (auto one = a.begin(), other = b.begin(); one != a.end() && other != b.end();) {
    const crdt::WallTime start = std::max(one->first, other->first);
    sum += std::max(start, std::min(one->second, other->second)) - start;
    ++(one->second < other->second ? one : other);
  }
  const auto hundredths = (sum + std::chrono::seconds(18)) / std::chrono::seconds(36);
  return std::to_string(hundredths / 100) + '.' + std::to_string(100 + hundredths % 100).substr(1);
}

std::string hours_csv(OnCallSetup& setup, const std::map<std::string, PersonHours>& people,
                      Interval range) {
  std::map<std::string, std::vector<Intervals>> columns;  // By zone.
  std::string csv =
      "person,name,zone,schedules,hours,night_hours,weekend_hours,night_or_weekend_hours\r\n";
  for (const auto& [user, one] : people) {
    const auto [known, added] = columns.try_emplace(one.zone);
    if (added) {
      Zone zone(one.zone, setup.peer().utc_offset);
      known->second = {{range},
                       open_intervals({kNight}, zone, range),
                       open_intervals({kWeekend}, zone, range),
                       open_intervals({kNight, kWeekend}, zone, range)};
    }
    csv += crdt::concat(csv_cell(setup.people().entry_of(user)), ",", csv_cell(setup.label(user)),
                        ",", csv_cell(one.zone), ",", csv_cell(comma_list(one.schedules)));
    const Intervals shifts = without_overlaps(one.shifts);  // An hour counts once.
    for (const Intervals& column : known->second)
      csv.append(",").append(common_hours(shifts, column));
    csv += "\r\n";
  }
  return csv;
}

class HoursReport final : public SetupReport {
 public:
  // Without a name, it covers all schedules.
  HoursReport(const OnCallRequest& call, Interval range, std::string only)
      : SetupReport(call), range_(std::move(range)), only_(std::move(only)) {
    steps.for_each([this] { return names(); }, std::bind_front(&HoursReport::add, this));
  }

  RouteResponse response() override {
    if (is_missing_) return error_response(404, "there is no schedule " + quote_typed(only_));
    if (setup.incomplete()) return error_response(503, kRepairingSchedule);
    const std::string file = "on-call-hours-" + timestamp_text(range_.first).substr(0, 10) + ".csv";
    return {200,
            "text/csv; charset=utf-8",
            hours_csv(setup, people_, range_),
            {{"Content-Disposition", "attachment; filename=\"" + file + '"'}}};
  }

 private:
  std::set<std::string> names() {
    if (!only_.empty()) return {only_};
    std::set<std::string> all(std::from_range, setup.names(kScheduleKeys));
    all.insert_range(schedules_with_past(setup));
    return all;
  }

  void add(const std::string& name) {
    const auto present = setup.schedule(name);
    Schedule schedule = present.value_or(Schedule());
    add_past(setup, name, schedule);
    is_missing_ = !present && schedule.past.empty() && !only_.empty();
    for (const Shift& shift : shifts_by_person(
             shifts_between(schedule, setup.peer().utc_offset, range_.first, range_.second))) {
      const std::string& person = shift.people.front();
      const std::string& own_zone = setup.people().profile(person).zone;
      PersonHours& one =
          people_.try_emplace(person, PersonHours{own_zone.empty() ? schedule.zone : own_zone})
              .first->second;
      one.schedules.insert(name);
      one.shifts.emplace_back(shift.start, shift.end);
    }
  }

  Interval range_;
  std::string only_;
  bool is_missing_ = false;
  std::map<std::string, PersonHours> people_;
};

}  // namespace

void get_on_call_hours(const OnCallRequest& call, const Respond& respond) {
  using namespace std::chrono;
  static constexpr LongKind kHoursReports{"this peer is writing too many reports; try again",
                                          LongKind::Order::kOneByOne};
  const auto refuse = [&](const std::string& why) { respond(error_response(400, why)); };
  const auto month_of = [](crdt::WallTime time, int later) {
    const year_month_day day(sys_days(floor<days>(time.time_since_epoch())));
    return crdt::WallTime(
        sys_days((day.year() / day.month() + months(later)) / 1).time_since_epoch());
  };
  const auto from = time_in_query(call, "from", month_of(call.setup.peer().now, -1));
  if (!from) return refuse(from.error().message);
  const auto to = time_in_query(call, "to", month_of(*from, 1));
  if (!to) return refuse(to.error().message);
  if (*to <= *from || *to - *from > kCalendarSpanMax)
    return refuse("to: expected a time within 100 days after `from`");
  const auto key = entry_key(call.context, kScheduleKeys, call.request.query.at("schedule"));
  if (!key) return refuse("schedule: " + key.error().message);
  SetupReport::send(std::make_shared<HoursReport>(call, Interval(*from, *to), *key), kHoursReports,
                    respond);
}

}  // namespace slack::paging
