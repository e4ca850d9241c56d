#include "slack/domain/oncall/entries/absence.h"

#include <nlohmann/json.hpp>

#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

WrittenAbsence::Time read_absence_time(const ValueReader& value, bool is_end) {
  const std::string text = value.json().is_string() ? value.text(0, 40) : "";
  const auto local = parse_local_time(text);
  if (local && crdt::WallTime(local->time_since_epoch()) < kLatestTime)
    return *local + std::chrono::days(is_end && parse_date(text) ? 1 : 0);
  if (const auto instant = parse_rfc3339(text); instant && *instant < kLatestTime) return *instant;
  value.fail("expected a date such as 2027-01-16, or a time such as 2027-01-16T18:00");
  return {};
}

}  // namespace

std::vector<Interval> times_of(const std::vector<Absence>& absences) {
  std::vector<Interval> times;
  times.reserve(absences.size());
  for (const Absence& one : absences) times.emplace_back(one.start, one.end);
  return without_overlaps(std::move(times));
}

Interval WrittenAbsence::in(Zone& zone) const {
  const auto instant = [&](const Time& time) {
    const auto* local = std::get_if<LocalTime>(&time);
    return local != nullptr ? zone.instant(*local) : std::get<crdt::WallTime>(time);
  };
  return {instant(start), instant(end)};
}

WrittenAbsence read_absence(const ValueReader& value) {
  const WrittenAbsence absence{read_absence_time(value["start"], false),
                               read_absence_time(value["end"], true)};
  Zone utc("UTC", [](const std::string&, crdt::WallTime) { return std::nullopt; });
  if (const auto [start, end] = absence.in(utc); end <= start)
    value["end"].fail("must not be before the start");
  return absence;
}

}  // namespace slack::oncall
