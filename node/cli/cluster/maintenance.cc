// `muster maintenance`: starts, lists and ends maintenance windows.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "node/cli/cluster/commands.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/status_table.h"
#include "node/findings/fields.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

constexpr std::string_view kMaintenancePath = "/api/v1/maintenance";

struct MaintenanceOptions {
  AdminOptions admin;
  std::vector<std::string> labels;
  std::vector<std::string> services;
  bool all = false;
  std::string duration;
  std::string start;
  std::string end;
  std::string comment;
  std::string id;
  bool json = false;
};

crdt::Result<nlohmann::json> window_request(const MaintenanceOptions& options) {
  if (options.labels.empty() && options.services.empty() && !options.all)
    return crdt::Error("give labels such as env=staging, --service NAME, or --all");
  if (options.duration.empty() && options.end.empty())
    return crdt::Error("give the length, as in --for 2h, or --until TIME");
  nlohmann::json body{{"match", nlohmann::json::object()}};
  if (!options.services.empty()) body["services"] = options.services;
  for (const std::string_view word : options.labels) {
    const std::size_t equals = word.find('=');
    if (equals == std::string_view::npos)
      return crdt::Error("expected NAME=VALUE; found " + slack::quote_typed(word));
    if (word.contains(',')) {
      return crdt::Error(
          "separate labels with spaces, and repeat a name for alternatives, as in env=a env=b; "
          "write * for a comma in a value");
    }
    body["match"][std::string(slack::trim(word.substr(0, equals)))].push_back(
        word.substr(equals + 1));
  }
  if (!options.duration.empty()) body["duration"] = options.duration;
  if (!options.comment.empty()) body["comment"] = options.comment;
  for (const auto& [key, typed] : {std::pair("start", options.start), {"end", options.end}}) {
    const auto time = typed_instant(typed, slack::Tense::kFuture);
    if (!time) return time.error();
    if (!typed.empty()) body[key] = *time;
  }
  return body;
}

int print_maintenance(const MaintenanceOptions& options, const nlohmann::json& answer,
                      const std::string& text) {
  std::cout << (options.json ? slack::json_text(answer) + '\n' : text);
  return kDone;
}

int start_window(const MaintenanceOptions& options, AdminClient& client) {
  const auto body = window_request(options);
  if (!body) return failed(body.error(), kUnusable);
  const auto window = client.ask("POST", kMaintenancePath, *body);
  if (!window) return failed(window.error(), client.failure());
  if (!options.json) {
    std::cerr << "The pages of " << fields::text_at(*window, "scope") << " are held from "
              << time_at(*window, "start") << " until " << time_at(*window, "end") << ".\n";
  }
  return print_maintenance(options, *window, fields::text_at(*window, "id") + '\n');
}

int list_windows(const MaintenanceOptions& options, AdminClient& client) {
  const auto answer = client.ask("GET", kMaintenancePath);
  if (!answer) return failed(answer.error(), client.failure());
  std::vector<std::vector<std::string>> rows{{"id", "start", "end", "scope", "comment", "by"}};
  for (const nlohmann::json& window : slack::child(*answer, "windows")) {
    rows.push_back({fields::text_at(window, "id"), time_at(window, "start"), time_at(window, "end"),
                    fields::text_at(window, "scope"), fields::text_at(window, "comment"),
                    fields::text_at(slack::child(window, "by"), "name")});
  }
  return print_maintenance(
      options, *answer, rows.size() > 1 ? draw_rows(rows) : "There are no maintenance windows.\n");
}

int end_window(const MaintenanceOptions& options, AdminClient& client) {
  if (!slack::is_name(options.id))
    return failed(crdt::Error("expected an id from `muster maintenance list`"), kUnusable);
  const auto answer = client.ask("DELETE", std::string(kMaintenancePath) + '/' + options.id);
  if (!answer) return failed(answer.error(), client.failure());
  return print_maintenance(options, *answer,
                           "The window has ended. Alerts that are still firing page now.\n");
}

}  // namespace

void add_maintenance(CLI::App& app, Action& action) {
  CLI::App* group =
      app.add_subcommand("maintenance", "Hold the pages of alerts during planned work");
  group->require_subcommand(1);
  const std::string example =
      "Example:\n  muster maintenance start env=staging 'host=db-*' --for 2h";
  group->footer(example);
  const auto add = [&](const char* name, const char* what, const std::string& footer,
                       int (*run)(const MaintenanceOptions&, AdminClient&)) {
    const auto options = std::make_shared<MaintenanceOptions>();
    CLI::App* command = group->add_subcommand(name, what);
    add_peer_action(*command, options, action, run);
    command->add_flag("--json", options->json, "Print the result as JSON");
    command->footer(footer);
    return std::pair(command, options);
  };
  const auto [start, starting] =
      add("start", "Add a window, and print its id",
          "Alerts still open incidents. Those that are firing when the window ends page then.\n\n" +
              example,
          start_window);
  CLI::Option* labels =
      start->add_option("labels", starting->labels,
                        "NAME=VALUE, where * is any text; repeat a name for alternatives");
  CLI::Option* services = start
                              ->add_option("--service", starting->services,
                                           "Hold only this service's alerts; repeat it for several")
                              ->allow_extra_args(false);
  start->add_flag("--all", starting->all, "Hold the pages of all alerts")
      ->excludes(labels, services);
  CLI::Option* duration = start->add_option("--for", starting->duration, "The length, such as 90m");
  start->add_option("--until", starting->end, std::string("The end, such as ") + kTimeForms)
      ->excludes(duration);
  start->add_option("--from", starting->start, "The start (default: now)");
  start->add_option("--comment", starting->comment, "The reason");
  add("list", "List the windows that have not ended", "Example:\n  muster maintenance list",
      list_windows);
  const auto [end, ending] = add("end", "End or cancel a window",
                                 "Example:\n  muster maintenance end 3f9a01c27b54", end_window);
  end->add_option("id", ending->id, "The window's id")->required();
}

}  // namespace node::cli
