#include "slack/features/status/site/snapshot.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "slack/domain/oncall/entries/hours.h"

namespace slack::status_page {
namespace {

// A partial outage counts as this share of a major one, as on Statuspage.
constexpr std::int64_t kPartialOutagePercent = 30;

Health worst_of(const Healths& components) {
  Health worst = Health::kOperational;
  for (const auto& [id, health] : components) worst = std::max(worst, health);
  return worst;
}

bool are_all_down(const PageSettings& settings, const Healths& components) {
  return std::ranges::all_of(settings.components, [&](const Component& one) {
    const auto found = components.find(one.id);
    return found != components.end() && found->second == Health::kMajorOutage;
  });
}

OverallState overall_state(Health health, bool is_total) {
  switch (health) {
    case Health::kOperational:
      return {health, "none", "All Systems Operational"};
    case Health::kUnderMaintenance:
      return {health, "maintenance", "Service Under Maintenance"};
    case Health::kDegraded:
      return {health, "minor", "Partially Degraded Service"};
    case Health::kPartialOutage:
      return {health, "minor", "Minor Service Outage"};
    case Health::kMajorOutage:
      break;
  }
  return is_total ? OverallState{health, "critical", "Major System Outage"}
                  : OverallState{health, "major", "Partial System Outage"};
}

// A time that is still to come limits how long the snapshot is valid.
void note_moment(Snapshot& page, crdt::WallTime& latest, crdt::WallTime time, crdt::WallTime now) {
  if (time <= now) latest = std::max(latest, time);
  if (time > now) page.valid_until = std::min(page.valid_until, time);
}

void set_snapshot_times(Snapshot& page, crdt::WallTime declared_at,
                        const std::map<std::string, PublicIncident>& incidents,
                        crdt::WallTime now) {
  const crdt::WallTime step = now - now.time_since_epoch() % kSnapshotStep;
  page.valid_until = step + kSnapshotStep;
  note_moment(page, page.changed_at, declared_at, now);
  for (const auto& [id, incident] : incidents) {
    for (const auto* list : {&incident.updates, &incident.withdrawn}) {
      for (const PublicUpdate& one : *list) {
        note_moment(page, page.changed_at, one.stored_at, now);
        note_moment(page, page.changed_at, one.corrected_at, now);
      }
    }
    if (!incident.is_shown() || incident.latest().stage != Stage::kScheduled) continue;
    note_moment(page, page.updated_at, incident.latest().starts, now);
    note_moment(page, page.updated_at, incident.latest().ends, now);
  }
  page.updated_at = std::max(page.updated_at, page.changed_at);
  if (page.updated_at == crdt::WallTime()) page.updated_at = step;
  page.as_of = std::max(step, page.updated_at);
}

void set_present_state(Snapshot& page) {
  for (const Component& one : page.settings.components) page.components[one.id] = {};
  Health overall = Health::kOperational;
  for (const PublicIncident* incident : page.incidents) {
    if (!incident->is_active(page.as_of)) continue;
    overall = std::max(overall,
                       incident->is_maintenance() ? Health::kUnderMaintenance : Health::kDegraded);
    for (const auto& [id, health] : incident->components()) {
      const auto shown = page.components.find(id);
      if (shown != page.components.end()) shown->second = std::max(shown->second, health);
    }
  }
  page.overall = overall_state(std::max(overall, worst_of(page.components)),
                               are_all_down(page.settings, page.components));
}

// An incident that was entered afterwards shows that its components existed then.
void set_component_starts(Snapshot& page, const Declaration& declared) {
  for (const Component& one : page.settings.components) {
    const auto recorded = declared.starts.find(one.id);
    const crdt::WallTime first =
        recorded == declared.starts.end() ? declared.changed_at : recorded->second;
    page.starts[one.id] = one.since ? page.start_of(*one.since) : first;
  }
  for (const PublicIncident* incident : page.incidents) {
    for (const Spell& spell : incident->spells()) {
      for (const auto& [id, health] : spell.components) {
        const auto start = page.starts.find(id);
        if (start != page.starts.end()) start->second = std::min(start->second, spell.start);
      }
    }
  }
}

std::int64_t seconds_within(std::vector<oncall::Interval> intervals) {
  crdt::WallClock::duration sum{};
  for (const auto& [start, end] : oncall::without_overlaps(std::move(intervals)))
    sum += end - start;
  return std::chrono::ceil<std::chrono::seconds>(sum).count();
}

struct Outages {
  std::vector<oncall::Interval> major;
  std::vector<oncall::Interval> any;

  [[nodiscard]] std::string uptime_in(crdt::WallClock::duration length) const {
    const std::int64_t total = std::chrono::ceil<std::chrono::seconds>(length).count();
    if (total <= 0) return {};
    const std::int64_t whole = seconds_within(major);
    const std::int64_t lost = 100 * whole + kPartialOutagePercent * (seconds_within(any) - whole);
    const std::int64_t hundredths = 100 * (100 * total - lost) / total;
    return std::to_string(hundredths / 100) + '.' +
           std::to_string(100 + hundredths % 100).substr(1);
  }
};

}  // namespace

std::chrono::sys_days Snapshot::day_of(crdt::WallTime time) const {
  return std::chrono::sys_days(
      std::chrono::floor<std::chrono::days>(zone.local_time(time).time_since_epoch()));
}

int Snapshot::year_of(crdt::WallTime time) const {
  return static_cast<int>(std::chrono::year_month_day(day_of(time)).year());
}

crdt::WallTime Snapshot::start_of(std::chrono::sys_days day) const {
  return oncall::Zone(zone).instant(oncall::LocalTime(day.time_since_epoch()));
}

Snapshot take_snapshot(const Declaration& declared, ZoneLookup zones,
                       const std::map<std::string, PublicIncident>& incidents, crdt::WallTime now) {
  Snapshot page{declared.settings, {declared.settings.zone, std::move(zones)}};
  set_snapshot_times(page, declared.changed_at, incidents, now);
  const int this_year = page.year_of(page.as_of);
  for (const auto& [id, incident] : incidents) {
    if (incident.is_shown()) page.incidents.push_back(&incident);
    if (incident.is_shown()) page.past_years.insert(page.year_of(incident.began_at()));
    for (const PublicUpdate& one : incident.withdrawn) page.past_years.insert(page.year_of(one.at));
  }
  page.past_years.erase(page.past_years.lower_bound(this_year), page.past_years.end());
  std::ranges::stable_sort(page.incidents, std::greater(), &PublicIncident::began_at);
  set_present_state(page);
  set_component_starts(page, declared);
  return page;
}

std::string_view impact_of(const Snapshot& page, const PublicIncident& incident) {
  if (incident.is_maintenance()) return "maintenance";
  const Healths worst = incident.worst();
  return overall_state(std::max(worst_of(worst), Health::kDegraded),
                       are_all_down(page.settings, worst))
      .indicator;
}

std::map<std::string, ComponentHistory> component_histories(const Snapshot& page) {
  const std::chrono::sys_days today = page.day_of(page.as_of);
  const std::chrono::sys_days first = today - std::chrono::days(kHistoryDays - 1);
  const crdt::WallTime begin = page.start_of(first);
  std::map<std::string, ComponentHistory> histories;
  for (const Component& one : page.settings.components) {
    for (std::size_t day = 0; day < kHistoryDays; ++day)
      histories[one.id].days.push_back({first + std::chrono::days(day)});
  }
  std::map<std::string, Outages> outages;
  for (const PublicIncident* incident : page.incidents) {
    for (const Spell& spell : incident->spells()) {
      const oncall::Interval part{std::max(spell.start, begin), std::min(spell.end, page.as_of)};
      if (part.second < part.first || spell.end <= begin) continue;
      // An end at midnight does not touch the next day.
      const crdt::WallTime last =
          std::max(part.first, std::min(spell.end - std::chrono::microseconds(1), page.as_of));
      // Where clocks are set back over midnight, a later time can have an earlier date.
      const auto from = std::max(page.day_of(part.first), first);
      const auto to = std::min(page.day_of(last), today);
      for (const auto& [id, health] : spell.components) {
        if (!histories.contains(id)) continue;
        if (health >= Health::kPartialOutage) outages[id].any.push_back(part);
        if (health == Health::kMajorOutage) outages[id].major.push_back(part);
        for (auto date = from; date <= to; date += std::chrono::days(1)) {
          ComponentDay& day =
              histories[id].days.at(static_cast<std::size_t>((date - first).count()));
          if (health > day.worst) day = {date, health, incident};
        }
      }
    }
  }
  for (auto& [id, history] : histories)
    history.uptime = outages[id].uptime_in(page.as_of - std::max(begin, page.starts.at(id)));
  return histories;
}

}  // namespace slack::status_page
