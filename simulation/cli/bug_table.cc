#include "simulation/cli/bug_table.h"

#include <algorithm>

#include "simulation/cli/plan_runner.h"
#include "simulation/cli/worker_process.h"
#include "simulation/report/shrink.h"

namespace simulation {
namespace {

bool fails_without_it(const std::string& program, WorkerRequest request) {
  request.injected_bug.clear();
  WorkerProcess worker(program);
  return run_in(worker, request).failure.has_value();
}

void shrink_into(TableRow& row, const CampaignOptions& campaign, const WorkerRequest& failing,
                 const std::function<bool()>& stopped) {
  const auto plan = failing.make_plan();
  if (!plan) return;
  row.events_before = events_of(*plan);
  PlanRunner attempts(campaign.program, campaign.jobs, failing.injected_bug);
  const Try attempt = [&](const std::vector<Plan>& plans) {
    return stopped() ? Failures{} : attempts.run(plans);
  };
  row.shrunk = shrink(*plan, *row.failure, attempt, campaign.jobs).plan;
}

}  // namespace

TableRow table_row(const InjectedBug& bug, CampaignOptions campaign,
                   std::optional<std::chrono::seconds> shrink_for) {
  TableRow row;
  row.bug = &bug;
  campaign.first.injected_bug = bug.name;
  campaign.first.options = bug.scenario.applied_to(campaign.first.options);
  WorkerRequest failing = campaign.first;
  const auto on_report = [&](const Report& report, const Totals& totals) {
    if (!report.failure || row.failure) return;
    failing.options.seed = report.seed;
    if (fails_without_it(campaign.program, failing)) return;
    row.failure = report.failure;
    row.seeds = totals.seeds;
  };
  campaign.keep_going = true;
  const std::function<bool()> stopped = std::move(campaign.stopped);
  campaign.stopped = [&] { return row.failure || (stopped && stopped()); };
  const Totals totals = run_campaign(campaign, on_report);
  if (!row.failure) {
    row.seeds = totals.seeds;
    return row;
  }
  const auto begin = std::chrono::steady_clock::now();
  shrink_into(row, campaign, failing, [&] {
    return (stopped && stopped()) ||
           (shrink_for && std::chrono::steady_clock::now() - begin > *shrink_for);
  });
  return row;
}

std::string table_head() {
  return "| bug | folder | found after | as | events: drawn, shrunk |\n"
         "| --- | --- | --- | --- | --- |\n";
}

std::string line_of(const TableRow& row) {
  std::string line("| ");
  line.append(row.bug->name).append(" | ").append(row.bug->folder).append(" | ");
  std::string seeds = std::to_string(row.seeds) + (row.seeds == 1 ? " seed" : " seeds");
  if (const std::string flags = row.bug->scenario.flags(); !flags.empty()) {
    seeds += " (`" + flags + "`)";
  }
  if (!row.failure) return line + "not in " + seeds + " | " + std::string(row.bug->needs) + " | |";
  line += seeds + " | " + std::string(info_of(row.failure->check).code) + " | " +
          std::to_string(row.events_before) + ", ";
  return line + std::to_string(events_of(row.shrunk)) + " |";
}

}  // namespace simulation
