// `muster oncall report`: prints each person's hours, pages and time in incidents for a month.
#include <CLI/CLI.hpp>
#include <format>
#include <iostream>
#include <memory>

#include "node/cli/common/peer_action.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

struct WorkloadOptions {
  AdminOptions& admin;
  std::string month{};
  std::string team{};
  bool csv = false;
  bool json = false;
};

std::string workload_text(const nlohmann::json& report) {
  const std::string month = slack::string_at(report, "from").substr(0, 7);
  if (slack::child(report, "people").empty())
    return "Nobody was on call, paged or in an incident in " + month + ".\n";
  std::vector<std::vector<std::string>> rows{
      {"person", "hours", "at night", "on weekends", "pages", "at night", "hours in incidents"}};
  for (const nlohmann::json& one : report["people"]) {
    std::vector<std::string>& row = rows.emplace_back();
    row.push_back(escape_control(slack::string_at(slack::child(one, "person"), "name")));
    for (const char* key :
         {"hours", "night_hours", "weekend_hours", "pages", "night_pages", "incident_hours"})
      row.push_back(std::format("{}", one.value(key, 0.0)));
  }
  return "On call in " + month +
         (slack::true_at(report, "ended") ? "" : ", including the shifts that are still to come") +
         ":\n" + draw_rows(rows);
}

int print_workload(const WorkloadOptions& options, AdminClient& client) {
  const auto answer =
      client.call("GET", "/api/v1/on-call/report?" +
                             slack::encode_form({{"month", options.month},
                                                 {"team", options.team},
                                                 {"format", options.csv ? "csv" : "json"}}));
  if (!answer) return failed(answer.error(), client.failure());
  if (answer->status != 200) return failed(refusal_in(*answer), client.failure());
  if (options.csv || options.json) {
    std::cout << answer->body << (options.json ? "\n" : "");
    return kDone;
  }
  const auto report = body_in(*answer, client.address());
  if (!report) return failed(report.error());
  std::cout << workload_text(*report);
  return kDone;
}

}  // namespace

void add_on_call_report(CLI::App& on_call, AdminOptions& admin, Action& action) {
  const auto options = std::make_shared<WorkloadOptions>(admin);
  CLI::App* command = on_call.add_subcommand(
      "report", "Show each person's hours, pages and time in incidents for a month");
  command->add_option("month", options->month, "Such as 2026-03 (default: last month)");
  command->add_option("--team", options->team, "Only the members of this team");
  CLI::Option* csv = command->add_flag("--csv", options->csv, "Print the table as CSV");
  command->add_flag("--json", options->json, "Print the result as JSON")->excludes(csv);
  add_peer_action(*command, options, action, print_workload);
  command->footer(
      "A month begins at 00:00 UTC. Nights are from 22:00 to 06:00 in each person's zone.\n\n"
      "Example:\n  muster oncall report 2026-03 --csv > march.csv");
}

}  // namespace node::cli
