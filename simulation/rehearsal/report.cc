#include "simulation/rehearsal/report.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "crdt/base/duration.h"
#include "node/core/display_text.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/shown_time.h"

namespace simulation::rehearsal {
namespace {

using crdt::concat;
using node::plural;

struct WeaknessNames {
  const char* kind;
  const char* in_grid;
};

// In the order of Weakness.
constexpr std::array<WeaknessNames, 7> kWeaknessNames{{{"nobody", ""},
                                                       {"missed", "someone else"},
                                                       {"late", "late"},
                                                       {"muted", "not if muted"},
                                                       {"gap", "nobody on call"},
                                                       {"away", "backup away"},
                                                       {"alone", "no backup"}}};

const WeaknessNames& names_of(Weakness weakness) {
  return kWeaknessNames.at(std::to_underlying(weakness));
}

const char* level_of(Weakness weakness) {
  return fails_rehearsal(weakness) ? "failure" : "warning";
}

nlohmann::json failure_json(const Installation& installation, const Outage& failure) {
  nlohmann::json labels = nlohmann::json::array();
  for (const std::size_t part : failure) labels.push_back(installation.parts[part].label);
  return labels;
}

nlohmann::json finding_json(const Installation& installation, const Finding& one) {
  nlohmann::json times;
  for (const auto& [start, end] : one.times)
    times.push_back({{"start", slack::timestamp_text(start)}, {"end", slack::timestamp_text(end)}});
  return {{"kind", names_of(one.weakness).kind},
          {"level", level_of(one.weakness)},
          {"text", one.text},
          {"services", one.services},
          {"failed", failure_json(installation, one.failure)},
          {"times", times},
          {"scenario",
           concat("# ", node::escape_control(one.text), "\n", setup_lines(installation, one.night),
                  failure_lines(installation, one.night, one.failure), closing_lines(one.night))}};
}

nlohmann::json cases_json(const Installation& installation,
                          const std::vector<NightResult>& results) {
  nlohmann::json all = nlohmann::json::array();
  for (const auto& [night, by_failure] : results) {
    for (const auto& [failure, rings] : by_failure) {
      nlohmann::json woken = nlohmann::json::array();
      for (const Ring& one : rings) {
        woken.push_back({{"person", night.chain->names.at(one.person)},
                         {"contact", one.contact},
                         {"after_seconds", one.after.count()}});
      }
      all.push_back({{"services", night.chain->services},
                     {"at", slack::timestamp_text(night.begins())},
                     {"failed", failure_json(installation, failure)},
                     {"rings", std::move(woken)}});
    }
  }
  return all;
}

// The worst of one service's cases under one failure.
struct GridCell {
  std::chrono::seconds first_ring{0};
  std::set<Weakness> weaknesses{};

  [[nodiscard]] nlohmann::json json() const {
    if (weaknesses.empty())
      return {{"level", "ok"}, {"text", crdt::duration_text(first_ring)}, {"note", ""}};
    const Weakness worst = *weaknesses.begin();
    return {{"level", level_of(worst)},
            {"text", worst == Weakness::kNobody ? "nobody" : crdt::duration_text(first_ring)},
            {"note", names_of(worst).in_grid}};
  }
};

nlohmann::json grid_json(const Installation& installation, const std::vector<Outage>& failures,
                         const std::vector<NightResult>& results) {
  std::map<std::string, std::map<Outage, GridCell>> cells;
  for (const auto& [night, by_failure] : results) {
    for (const auto& [failure, rings] : by_failure) {
      for (const std::string& service : night.chain->services) {
        GridCell& cell = cells[service][failure];
        cell.weaknesses.merge(weaknesses_of(night, failure, rings));
        if (!rings.empty()) cell.first_ring = std::max(cell.first_ring, rings.front().after);
      }
    }
  }
  nlohmann::json grid;
  for (const Outage& failure : failures)
    grid["columns"].push_back(failure.empty() ? "No failure"
                                              : "Without " + label_of(installation, failure));
  for (const auto& [service, by_failure] : cells) {
    nlohmann::json row{{"service", service}};
    for (const Outage& failure : failures) row["cells"].push_back(by_failure.at(failure).json());
    grid["rows"].push_back(std::move(row));
  }
  return grid;
}

}  // namespace

nlohmann::json report_of(const Copy& copy, const Installation& installation, int at_once,
                         const std::vector<NightResult>& results) {
  const std::vector<Outage> failures = installation.failures(at_once);
  nlohmann::json report{{"findings", nlohmann::json::array()},
                        {"grid", grid_json(installation, failures, results)},
                        {"cases", cases_json(installation, results)},
                        {"notes", copy.notes}};
  std::size_t failed = 0;
  for (const Finding& one : findings_of(copy, installation, results)) {
    failed += fails_rehearsal(one.weakness) ? 1 : 0;
    report["findings"].push_back(finding_json(installation, one));
    report["findings"].back()["number"] = report["findings"].size();
  }
  report["passed"] = failed == 0;
  report["summary"] = failed > 0 ? "Someone would not be woken."
                                 : concat("Someone is woken for every service, also if any ",
                                          at_once == 1 ? "one site or provider fails."
                                                       : "two sites or providers fail.");
  const std::string parts = slack::comma_list(installation.parts, &Part::label);
  report["notes"].push_back(concat("Tried ", plural(report["cases"].size(), "case"), " until ",
                                   slack::absolute_time(copy.range.second),
                                   ", with the loss of: ", parts, "."));
  report["notes"].push_back(
      "A rehearsal cannot prove that a phone rings. Only a test page shows that.");
  return report;
}

std::string report_text(const nlohmann::json& report) {
  std::string text = report.at("passed") ? report.at("summary").get<std::string>() + '\n' : "";
  bool has_warning = false;
  for (const nlohmann::json& one : report.at("findings")) {
    if (one.at("level") == "warning" && !std::exchange(has_warning, true)) text += "\nWarnings:\n";
    text += concat(one.at("number").dump(), ". ",
                   node::escape_control(one.at("text").get<std::string>()), "\n");
  }
  text += '\n';
  for (const std::string note : report.at("notes")) text += node::escape_control(note) + '\n';
  if (!report.at("findings").empty())
    text += "To print a finding as a scenario, add --scenario and its number.\n";
  return text;
}

}  // namespace simulation::rehearsal
