#include "simulation/report/report.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "simulation/plan/alerts.h"
#include "simulation/plan/incidents.h"
#include "simulation/plan/models.h"
#include "simulation/plan/paging.h"
#include "simulation/plan/personas.h"

namespace simulation {
namespace {

using nlohmann::json;

// Calls `field(name, number)` for each number that a report is made of.
template <class Subject, class Field>
void for_each_count(Subject& report, Field field) {
  field("seed", report.seed);
  field("digest", report.digest);
  field("steps", report.steps);
  field("nodes", report.nodes);
  field("commands", report.commands);
  field("answered", report.answered);
  field("unanswered", report.unanswered);
  field("acknowledged", report.acknowledged);
  field("faults", report.faults);
  field("events", report.events);
  field("batches", report.batches);
  field("bytes_sent", report.bytes_sent);
  field("queue_max", report.queue_max);
}

json contacts_json(const std::vector<PagedAlert::Contact>& contacts) {
  json rows = json::array();
  for (const auto& [at, person] : contacts)
    rows.push_back({{"at_us", at.count()}, {"person", person}});
  return rows;
}

std::vector<PagedAlert::Contact> parse_contacts(const json& rows) {
  std::vector<PagedAlert::Contact> contacts;
  for (const json& row : rows) {
    contacts.push_back({Time(row.at("at_us").get<std::int64_t>()), row.at("person")});
  }
  return contacts;
}

std::vector<PagedAlert> parse_paged_alerts(const json& rows) {
  std::vector<PagedAlert> alerts;
  for (const json& row : rows) {
    alerts.push_back({row.at("title"), std::nullopt, parse_contacts(row.at("pages")),
                      parse_contacts(row.at("answers"))});
    const json& fired = row.at("fired_us");
    if (!fired.is_null()) alerts.back().fired = Time(fired.get<std::int64_t>());
  }
  return alerts;
}

std::string count_column(const std::string& text) {
  constexpr std::size_t kColumns = 12;
  return std::string(kColumns - std::min(kColumns, text.size()), ' ') + text;
}

}  // namespace

json to_json(const std::vector<PagedAlert>& alerts) {
  const auto micros = [](std::optional<Duration> time) {
    return time ? json(time->count()) : json();
  };
  json rows = json::array();
  for (const PagedAlert& alert : alerts) {
    rows.push_back({{"title", alert.title},
                    {"fired_us", micros(alert.fired)},
                    {"time_to_page_us", micros(alert.time_to_page())},
                    {"pages", contacts_json(alert.pages)},
                    {"answers", contacts_json(alert.answers)}});
  }
  return rows;
}

std::string to_json(const Report& report) {
  json out = json::object();
  for_each_count(report, [&](const char* name, std::uint64_t value) { out[name] = value; });
  out["length_us"] = report.length.count();
  out["converged_after_us"] = report.converged_after.count();
  out["cpu_us"] = report.cpu.count();
  if (!report.description.empty()) out["description"] = report.description;
  if (!report.alerts.empty()) out["alerts"] = to_json(report.alerts);
  for (std::size_t i = 0; i < kCoveragePoints; ++i) {
    out["marks"].push_back(report.coverage.count(static_cast<CoveragePoint>(i)));
  }
  for (std::size_t i = 0; i < kCountedChecks; ++i) {
    const auto check = static_cast<Check>(i);
    const CheckCount& count = report.coverage.count(check);
    if (count == CheckCount{}) continue;
    out["checks"][info_of(check).code] = {{"ran", count.ran}, {"excused", count.excused}};
  }
  if (report.failure) {
    out["failure"] = {{"kind", name_of(report.failure->kind)},
                      {"check", info_of(report.failure->check).code},
                      {"property", info_of(report.failure->check).property},
                      {"detail", report.failure->detail},
                      {"at_us", report.failure->at.count()}};
    out["notices"] = report.notices;
  }
  return out.dump(-1, ' ', false, json::error_handler_t::replace);
}

crdt::Result<Report> parse_report(std::string_view text) {
  const json in = json::parse(text, nullptr, false);
  if (!in.is_object()) return crdt::Error("not a report");
  Report report;
  try {
    for_each_count(report,
                   [&](const char* name, std::uint64_t& value) { in.at(name).get_to(value); });
    report.length = Time(in.at("length_us").get<std::int64_t>());
    report.converged_after = Duration(in.at("converged_after_us").get<std::int64_t>());
    report.cpu = Duration(in.at("cpu_us").get<std::int64_t>());
    report.description = in.value("description", "");
    report.alerts = parse_paged_alerts(in.value("alerts", json::array()));
    for (std::size_t i = 0; i < kCoveragePoints; ++i) {
      report.coverage.add(static_cast<CoveragePoint>(i), in.at("marks").at(i).get<std::uint64_t>());
    }
    const json checks = in.value("checks", json::object());
    for (const auto& [code, count] : checks.items()) {
      const std::optional<Check> check = parse_check(code);
      if (!check) return crdt::Error("there is no check called " + code);
      report.coverage.ran(*check, count.at("ran"));
      report.coverage.excused(*check, count.at("excused"));
    }
    if (!in.contains("failure")) return report;
    const json& failure = in.at("failure");
    const auto check = parse_check(failure.at("check").get<std::string>());
    const auto kind = parse_failure_kind(failure.at("kind").get<std::string>());
    if (!check || !kind) return crdt::Error("unknown failure: " + failure.dump());
    report.failure =
        Failure{*check, failure.at("detail"), Time(failure.at("at_us").get<std::int64_t>()), *kind};
    report.notices = in.at("notices").get<std::vector<std::string>>();
  } catch (const json::exception& error) {
    return crdt::Error(error.what());
  }
  return report;
}

std::string plural(std::uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string summary_of(const std::vector<PagedAlert>& alerts) {
  std::vector<Duration> times;
  std::size_t paged = 0;
  std::size_t answered = 0;
  for (const PagedAlert& alert : alerts) {
    if (const auto time = alert.time_to_page()) times.push_back(*time);
    paged += alert.pages.empty() ? 0 : 1;
    answered += alert.answers.empty() ? 0 : 1;
  }
  std::ranges::sort(times);
  std::string text = plural(alerts.size(), "alert") + ", " + std::to_string(paged) + " paged, " +
                     std::to_string(answered) + " answered";
  if (times.empty()) return text;
  return text + "; from alert to page " + to_text(times[times.size() / 2]) + " in the median, " +
         to_text(times.back()) + " at most";
}

std::string summary_of(const Report& report) {
  return "seed " + std::to_string(report.seed) + ": " + plural(report.nodes, "node") + " for " +
         to_text(report.length) + ", " + plural(report.commands, "command") + ", " +
         plural(report.faults, "fault") + ", " + plural(report.acknowledged, "change") +
         " acknowledged; " +
         (report.failure ? "failed at " + to_text(report.failure->at)
                         : "equal " + to_text(report.converged_after) + " after the plan's end") +
         (report.alerts.empty() ? "" : '\n' + summary_of(report.alerts));
}

std::string headline_of(const Failure& failure) {
  const CheckInfo& info = info_of(failure.check);
  std::string line(name_of(failure.kind));
  return line.append(": ").append(info.property).append(" [").append(info.code).append("]");
}

std::string line_of(const Failure& failure, std::uint64_t seed, std::string_view commit) {
  return headline_of(failure) + " (seed " + std::to_string(seed) + ", commit " +
         std::string(commit) + ", at " + to_text(failure.at) + "): " + failure.detail;
}

std::string story_of(const Plan& plan) {
  std::vector<std::pair<Time, std::string>> lines;
  for (const Command& command : plan.commands) {
    lines.emplace_back(command.at, description_of(command));
    for (const Delivery& twice : command.duplicates) {
      lines.emplace_back(command.at + twice.after,
                         std::string("the same again, to ") + letter_of(twice.node) +
                             (twice.signed_again ? ", signed again" : ""));
    }
  }
  for (const Fault& fault : plan.faults) lines.emplace_back(fault.at, description_of(fault));
  for (const OperatorStep& step : plan.operator_steps)
    lines.emplace_back(step.at, description_of(step));
  for (const PersonaStep& step : plan.personas) lines.emplace_back(step.at, description_of(step));
  for (const ModelStep& step : plan.models) lines.emplace_back(step.at, description_of(step));
  for (const AlertStep& step : plan.alerts) lines.emplace_back(step.at, description_of(step));
  for (const PagingStep& step : plan.paging) lines.emplace_back(step.at, description_of(step));
  for (const Command& step : plan.incidents) {
    lines.emplace_back(step.at, description_of_incident_step(step));
  }
  lines.emplace_back(plan.options.length, "everything else is healed");
  std::stable_sort(lines.begin(), lines.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::string story = plural(plan.options.nodes, "node") + ":\n";
  for (const auto& [at, words] : lines) story += "  " + to_text(at) + "  " + words + "\n";
  return story;
}

std::string table_of(const Coverage& coverage) {
  std::vector<std::pair<std::uint64_t, std::string_view>> rows;
  for (std::size_t i = 0; i < kCoveragePoints; ++i) {
    const auto point = static_cast<CoveragePoint>(i);
    rows.emplace_back(coverage.count(point), name_of(point));
  }
  std::stable_sort(rows.begin(), rows.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::string table;
  for (const auto& [count, name] : rows) {
    table.append(count_column(std::to_string(count))).append("  ").append(name).append("\n");
  }
  return table;
}

std::string check_table_of(const Coverage& coverage) {
  std::string table = count_column("ran") + count_column("excused") + "  check\n";
  for (std::size_t i = 0; i < kCountedChecks; ++i) {
    const auto check = static_cast<Check>(i);
    const CheckCount& count = coverage.count(check);
    table += count_column(std::to_string(count.ran)) + count_column(std::to_string(count.excused));
    table.append("  ").append(info_of(check).code).append("\n");
  }
  return table;
}

}  // namespace simulation
