#include "slack/domain/oncall/service.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kSeverityNamesMax = 20;
constexpr std::size_t kServiceRoomsMax = 5;
constexpr std::chrono::days kCloseAfterMax{365};

SeverityNames read_severity_names(const ValueReader& list) {
  if (!list.present()) return std::nullopt;
  std::vector<std::string> names;
  for (const ValueReader& item :
       list.json().is_string() ? std::vector{list} : list.items(0, kSeverityNamesMax)) {
    names.push_back(to_lower(trim(item.text(1, 32))));
  }
  return names;
}

Hours read_hours(const ValueReader& value) {
  value.expect_keys({"days", "from", "to", "zone"});
  if (!value["zone"].present())
    value["zone"].fail("is missing; expected a name such as Europe/Berlin");
  return {std::string(trim(value["zone"].text(1, 64))), read_weekdays(value["days"]),
          read_time_of_day(value["from"]), read_time_of_day(value["to"])};
}

}  // namespace

crdt::WallTime Hours::next_opening(const ZoneLookup& zones, crdt::WallTime time) const {
  constexpr std::chrono::days kDay{1};
  Zone local(zone, zones);
  const auto today = std::chrono::floor<std::chrono::days>(local.local_time(time));
  for (auto day = today - kDay; day <= today + std::chrono::weeks(1); day += kDay) {
    if (!days.test(std::chrono::weekday(day).c_encoding())) continue;
    const crdt::WallTime closes = local.instant((to > from ? day : day + kDay) + to);
    if (time < closes) return std::max(time, local.instant(day + from));
  }
  return time;  // A stored value has no day that this release understands.
}

Service read_service(const ValueReader& root) {
  root.expect_keys(
      {"channel", "close_after", "hours", "incident", "policy", "rooms", "team", "urgent"});
  check_owner(root);
  if (!root["policy"].present())
    root["policy"].fail("is missing; name the policy or schedule that its alerts page");
  Service service{.policy = read_name(root["policy"]),
                  .urgent = read_severity_names(root["urgent"]),
                  .incident = read_severity_names(root["incident"])};
  if (root["channel"].present()) {
    service.channel =
        read_slack_id(root["channel"], "CG", R"(a channel's id, such as "C012AB3CD")");
  }
  if (root["hours"].present()) service.hours = read_hours(root["hours"]);
  if (root["close_after"].present())
    service.close_after = read_delay(root["close_after"], std::chrono::seconds(1), kCloseAfterMax);
  if (const ValueReader rooms = root["rooms"]; rooms.present()) {
    for (const ValueReader& room :
         rooms.json().is_string() ? std::vector{rooms} : rooms.items(0, kServiceRoomsMax)) {
      service.rooms.insert(PersonId::of_room(read_name(room)));
    }
  }
  // A part that is not understood must not make an alert wait.
  if (root["urgent"].has_skipped_part()) service.urgent = std::vector<std::string>(1);
  if (root["hours"].has_skipped_part()) service.hours.reset();
  return service;
}

}  // namespace slack::oncall
