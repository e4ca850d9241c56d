#include "slack/domain/incident/render/stats_report.h"

#include <algorithm>

#include "slack/domain/incident/render/phrases.h"

namespace slack::incident {
namespace {

constexpr std::size_t kBusiestShownMax = 10;

// REQUIRES at least one value.
std::string percentile_text(const crdt::Histogram& seconds, unsigned percent) {
  return duration_text(std::chrono::seconds(seconds.percentile(percent).value()));
}

std::string spread_text(const crdt::Histogram& seconds) {
  if (seconds.count() == 0) return "no data";
  return "median " + percentile_text(seconds, 50) + ", p90 " + percentile_text(seconds, 90);
}

void write_severities(ReplyBuilder& out, const Stats& stats, const Settings& settings) {
  std::vector<std::string> names;
  for (const auto& [name, outcomes] : stats.severities.groups()) names.push_back(name);
  std::ranges::stable_sort(names, {}, [&](const std::string& name) {
    return std::ranges::find(settings.severities, name, &Severity::name);
  });
  out.line("*By severity*");
  for (const std::string& name : names) {
    const auto& [incidents, follow_ups, acknowledge, resolve] =
        stats.severities.groups().at(name).parts;
    std::string line = "• ";
    line += name.empty() ? "No severity" : value_phrase({FieldKind::kSeverity}, name, settings);
    line += ": " + count_of(incidents.value, "incident");
    if (resolve.count() > 0) line += " · time to resolve: " + spread_text(resolve);
    out.line(std::move(line));
  }
}

void write_phases(ReplyBuilder& out, const Stats& stats) {
  std::string line;
  for (const std::string_view phase : kPhases) {
    const auto found = stats.phases.groups().find(phase);
    if (found == stats.phases.groups().end()) continue;
    line.append(line.empty() ? "" : " · ").append(phase).append(" ");
    line += percentile_text(found->second, 50);
  }
  if (!line.empty()) out.line("Median time in each phase: " + line);
}

void write_people(ReplyBuilder& out, const Stats& stats) {
  std::vector<std::pair<std::string, Load>> people(stats.people.groups().begin(),
                                                   stats.people.groups().end());
  if (people.empty()) return;
  std::ranges::stable_sort(people, std::greater<>(), [](const auto& person) {
    const auto& [led, tasks, open] = person.second.parts;
    return led.value + tasks.value;
  });
  out.line("*Load per person*");
  for (std::size_t i = 0; i < std::min(people.size(), kBusiestShownMax); ++i) {
    const auto& [led, tasks, open] = people[i].second.parts;
    out.line("• " + mention(people[i].first) + ": led " + count_of(led.value, "incident") + " · " +
             count_of(tasks.value, "task") + ", " + std::to_string(open.value) + " open");
  }
  if (people.size() > kBusiestShownMax) {
    out.last_line("… and " + std::to_string(people.size() - kBusiestShownMax) + " more");
  }
}

}  // namespace

void write_stats(ReplyBuilder& out, const Stats& stats, const ShowStats& show,
                 const Settings& settings) {
  const Outcomes total = stats.total();
  const auto& [incidents, follow_ups, acknowledge, resolve] = total.parts;
  const auto days = static_cast<std::size_t>(show.period.count());
  out.line("📊 *" + count_of(incidents.value, "incident") +
           (days == 0 ? " in all" : " in the last " + count_of(days, "day")) +
           "*: " + std::to_string(resolve.count()) + " resolved, " +
           std::to_string(incidents.value - resolve.count()) + " open");
  if (incidents.value > 0) {
    out.line("Time to acknowledge: " + spread_text(acknowledge));
    out.line("Time to resolve: " + spread_text(resolve));
    write_phases(out, stats);
  }
  const std::uint64_t earlier = stats.earlier_follow_ups;
  out.line("Open follow-ups: " + std::to_string(follow_ups.value) +
           (earlier == 0 ? "" : ", and " + std::to_string(earlier) + " from earlier incidents"));
  if (incidents.value == 0) return;
  write_severities(out, stats, settings);
  write_people(out, stats);
}

}  // namespace slack::incident
