// `muster apply`: stores the settings of a file or a folder in the cluster.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include "node/admin/apply_review.h"
#include "node/cli/cluster/risks.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/invoking_user.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/wait_options.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/settings_files.h"
#include "node/core/display_text.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

struct ApplyOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string file;
  std::string message;
  bool dry_run = false;
  bool check = false;
  bool prune = false;
  bool strict = false;
  bool yes = false;
  bool json = false;
};

// Without the leading "$.".
std::string shown_path(const nlohmann::json& path) {
  return escape_control(path.get<std::string>().substr(2));
}

void print_effects(const nlohmann::json& plan) {
  if (slack::child(plan, "effects").empty()) return;
  std::cout << "If the recent alerts came again:\n";
  for (const nlohmann::json& effect : plan["effects"]) {
    std::cout << (slack::true_at(effect, "silences") ? "! " : "  ")
              << escape_control(slack::string_at(effect, "message")) << ".\n";
  }
  if (const auto more = slack::number_at(plan, "more_effects").value_or(0); more > 0)
    std::cout << "  There are " << more << " more differences.\n";
}

void print_plan(const nlohmann::json& plan, const SettingsFiles& files) {
  bool builds_model = false;
  for (const nlohmann::json& change : plan["changes"]) {
    const std::string path = shown_path(change["path"]);
    builds_model |= path.starts_with("models.") && change["action"] != "delete";
    if (const std::string former = slack::string_at(change, "renamed_from"); !former.empty()) {
      std::cout << "~ " << path << ": renamed from " << escape_control(former) << "\n";
    } else if (change["differences"].empty()) {
      std::cout << "  " << path << ": settles a conflict\n";
    }
    for (const nlohmann::json& difference : change["differences"]) {
      for (const auto& [sign, side] : {std::pair("- ", "before"), std::pair("+ ", "after")}) {
        if (difference[side].is_null()) continue;
        std::cout << sign << shown_path(difference["path"]) << ": "
                  << escape_control(difference[side].dump()) << "\n";
      }
    }
  }
  for (const nlohmann::json& path : plan["kept"]) {
    std::cout << "  " << shown_path(path) << " is not in the file and stays; --prune deletes it\n";
  }
  for (const nlohmann::json& warning : plan["warnings"]) {
    std::cerr << "Warning: " << shown_sentence(files.located(warning.get<std::string>())) << "\n";
  }
  print_effects(plan);
  const std::size_t count = plan["changes"].size();
  if (count == 0 && plan.contains("restated")) {
    std::cout << "No changes on this peer. Some peers are out of reach, so the file was stored "
                 "again, to count over earlier changes there.\n";
  } else if (count == 0) {
    std::cout << "No changes. The cluster already has everything in the file.\n";
  } else if (plan["dry_run"] == true) {
    std::cout << "Dry run: " << plural(count, "change") << " not applied.\n";
  } else {
    std::cout << "Applied " << plural(count, "change") << ".\n";
    if (builds_model) std::cout << "`muster models list` shows the progress of the back-fill.\n";
  }
}

// Returns the last part of the path, also for "." and "teams/".
std::string recorded_name(const std::string& path) {
  const auto whole = (std::filesystem::current_path() / path / "").lexically_normal();
  return whole.parent_path().filename().string();
}

int run_apply(ApplyOptions options) {
  options.dry_run |= options.check;
  auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  // Read the file before the client drops privileges.
  const auto files = SettingsFiles::read(options.file);
  if (!files) return failed(files.error(), kUnusable);
  for (const auto& [name, value] : std::initializer_list<std::pair<const char*, std::string>>{
           {"prune", options.prune ? "true" : "false"},
           {"user", invoking_user()},
           {"file", recorded_name(options.file)},
           {"message", options.message}}) {
    *query += '&' + slack::form_encode(name, value);
  }
  if (options.strict) *query += "&strict=true";
  auto client = AdminClient::open(options.admin, AdminClient::kWriteConcernTimeout);
  if (!client) return failed(client.error(), kUnusable);
  // Applying the same files twice changes nothing, so another peer can take over at any point.
  const auto send = [&](bool is_dry_run) -> crdt::Result<nlohmann::json> {
    const std::string target =
        "/api/v1/configuration" + *query + (is_dry_run ? "&dry_run=true" : "");
    for (;;) {
      auto plan = client->ask("POST", target, files->merged());
      if (plan) return plan;
      if (!client->was_unavailable() || !client->fail_over(plan.error()))
        return files->located(plan.error());
    }
  };
  if (!options.dry_run && !options.yes) {
    const auto tried = send(true);
    if (!tried) return failed(tried.error(), client->failure());
    if (const auto agreed = confirm_risks(risks_of(*tried)); !agreed) return failed(agreed.error());
  }
  const auto plan = send(options.dry_run);
  if (!plan) return failed(plan.error(), client->failure());
  const nlohmann::json& wait = slack::child(*plan, "wait");
  if (options.json) {
    std::cout << plan->dump() << "\n";
  } else {
    print_plan(*plan, *files);
    if (!options.dry_run) print_wait(wait, options.wait);
  }
  if (options.check && !slack::child(*plan, "changes").empty()) return kFailed;
  return options.dry_run ? kDone : wait_outcome(wait, options.wait);
}

}  // namespace

void add_apply(CLI::App& app, Action& action) {
  const auto options = std::make_shared<ApplyOptions>();
  CLI::App* command = app.add_subcommand(
      "apply", "Store schedules, alert rules and other settings from files on every peer");
  command->add_option("path", options->file, kSettingsPathHelp)->required();
  add_admin_options(*command, options->admin);
  command->add_flag("--dry-run", options->dry_run, "Show the changes and apply nothing");
  command->add_flag("--check", options->check,
                    "Like --dry-run, but exit with 1 if there are changes");
  command->add_flag(
      "--prune", options->prune,
      "Delete the people, teams, schedules, policies, services, rooms, maintenance windows, "
      "sources, heartbeats, playbooks and models that are missing from a section that the files "
      "have. Deleting a person erases their contacts");
  command->add_flag("--strict", options->strict,
                    "Refuse a change that would silence recent urgent alerts, even with --yes");
  command->add_flag("--yes", options->yes, kAcceptRisksHelp);
  command->add_option("--message", options->message, "A note to record, such as a commit id");
  command->add_flag("--json", options->json, "Print the result as JSON");
  add_wait_options(*command, options->wait);
  command->footer(
      "The file can have the sections people, teams, schedules, policies, services, rooms, "
      "alerts,\n"
      "safeguards, maintenance, sources, heartbeats, settings, fields, playbooks, reviews, "
      "models,\n"
      "status_page and personas.\n"
      "For example:\n"
      R"(  {"models": {"added": {"events": ["task.added"], "aggregate": "count"}}})"
      "\nThe files of a folder count as one. If anything is invalid, nothing is applied.\n\n" +
      std::string(wait_help()) +
      "\nExamples:\n  muster apply muster.yaml --dry-run\n"
      "  muster apply teams --prune --address https://muster.example.com --token-file ci.token");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return run_apply(*options); };
  });
}

}  // namespace node::cli
