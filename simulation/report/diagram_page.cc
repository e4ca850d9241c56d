#include "simulation/report/diagram_page.h"

#include <nlohmann/json.hpp>
#include <string_view>

#include "simulation/plan/paging.h"
#include "simulation/report/divergence.h"
#include "simulation/report/page_data.h"
#include "simulation/report/people_data.h"
#include "simulation/report/report.h"

namespace simulation {
namespace {

using nlohmann::json;

std::string_view group_of(FaultKind kind) {
  if (kind <= FaultKind::kSwizzle) return "cut";
  if (kind <= FaultKind::kReplay || is_about_slack(kind)) return "link";
  if (kind == FaultKind::kPause) return "pause";
  if (kind <= FaultKind::kClone) return "crash";
  if (kind <= FaultKind::kLyingDisk) return "disk";
  return kind == FaultKind::kBroken ? "broken" : "clock";
}

json faults_of(const Plan& plan) {
  json rows = json::array();
  for (const Fault& fault : plan.faults) {
    rows.push_back({fault.at.count(), fault.lasts.count(), group_of(fault.kind), fault.nodes,
                    description_of(fault)});
  }
  for (const PagingStep& step : plan.paging) {
    if (!is_provider_fault(step.action)) continue;
    rows.push_back({step.at.count(), step.lasts.count(), "link", step.peers, description_of(step)});
  }
  return rows;
}

json command_rows_of(const Plan& plan) {
  json rows = json::array();
  for (const Command& command : plan.commands) {
    rows.push_back({command.at.count(), command.attempts.front().node, description_of(command)});
  }
  for (const PagingStep& step : plan.paging) {
    if (is_provider_fault(step.action)) continue;
    rows.push_back({step.at.count(), step.peers.front(), description_of(step)});
  }
  return rows;
}

json divergence_of(const Diagram& diagram) {
  const auto found = first_divergence(diagram);
  if (!found) return nullptr;
  return {{"why", found->why},
          {"at", found->at.count()},
          {"field", found->field},
          {"left", found->left},
          {"left_value", found->left_value},
          {"right", found->right},
          {"right_value", found->right_value}};
}

}  // namespace

std::string page_of(const Diagram& diagram, const Plan& plan, const Report& report) {
  PageStyle style{"node", {}};
  for (NodeIndex node = 0; node < report.nodes; ++node)
    style.peers.emplace_back(1, letter_of(node));
  json data = page_data(diagram, style);
  data["title"] = "Seed " + std::to_string(report.seed);
  data["end"] = report.length.count();
  data["healed"] = plan.options.length.count();
  data["options"] = to_text(plan.options);
  data["counts"] = {report.commands, report.faults, report.acknowledged};
  if (report.failure) {
    const Failure& failure = *report.failure;
    data["failure"] = {{"at", failure.at.count()},
                       {"kind", name_of(failure.kind)},
                       {"property", info_of(failure.check).property},
                       {"detail", failure.detail}};
  }
  data["alerts"] = to_json(report.alerts);
  data["alert_summary"] = summary_of(report.alerts);
  data["faults"] = faults_of(plan);
  data["commands"] = command_rows_of(plan);
  data["people"] = people_data(seen_entries(diagram, report.alerts, style), style);
  data["divergence"] = report.failure ? divergence_of(diagram) : nullptr;
  return page_with(data);
}

}  // namespace simulation
