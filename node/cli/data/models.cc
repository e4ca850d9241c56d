// `muster models` and `muster replay`: read and rebuild the read models.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <thread>
#include "node/cli/common/admin_client.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/features/models/routes.h"

namespace node::cli {
namespace {

constexpr std::chrono::milliseconds kModelPollEvery{200};

struct ModelOptions {
  AdminOptions admin;
  std::string name;
  std::optional<unsigned> days;
  bool json = false;
  bool csv = false;
  bool complete = false;
  bool detach = false;

  [[nodiscard]] std::string encoded_name() const { return slack::form_encode("", name).substr(1); }
};

using ModelCommand = int (*)(const ModelOptions&, AdminClient&);

std::pair<std::uint64_t, std::uint64_t> progress_of(const nlohmann::json& model) {
  const nlohmann::json& progress = slack::child(model, "progress");
  return {slack::number_at(progress, "done").value_or(0),
          slack::number_at(progress, "total").value_or(1)};
}

std::string state_phrase(const nlohmann::json& model) {
  const std::string state = slack::string_at(model, "state");
  if (state == "catching_up") return "catching up";
  const auto [done, total] = progress_of(model);
  return state == "back_filling" ? "back-filling, " + std::to_string(100 * done / total) + '%'
                                 : state;
}

void print_model_table(const slack::incident::Table& table) {
  std::vector<std::vector<std::string>> lines{table.columns};
  for (const auto& row : table.rows) {
    std::vector<std::string>& line = lines.emplace_back();
    for (const nlohmann::json& cell : row) {
      line.push_back(cell.is_null()     ? "-"
                     : cell.is_string() ? escape_control(cell.get<std::string>())
                                        : cell.dump());
    }
  }
  std::cout << draw_rows(lines);
}

// Returns the model's description once it is no longer back-filling, or null if it does not exist.
crdt::Result<nlohmann::json> await_back_fill(AdminClient& client, const std::string& name) {
  Progress progress("back-fill");
  for (bool waited = false;; waited = true) {
    const auto list = client.ask("GET", "/models");
    if (!list) return list.error();
    nlohmann::json found;
    for (const nlohmann::json& model : slack::child(*list, "models")) {
      if (model["name"] == name) found = model;
    }
    if (!found.contains("progress")) {
      if (waited) progress.show(1, 1, 0);
      return found;
    }
    const auto [done, total] = progress_of(found);
    progress.show(done, total, 0);
    std::this_thread::sleep_for(kModelPollEvery);
  }
}

int list_models(const ModelOptions& options, AdminClient& client) {
  const auto list = client.ask("GET", "/models");
  if (!list) return failed(list.error(), client.failure());
  nlohmann::json models = slack::child(*list, "models");
  if (options.json) {
    std::cout << list->dump() << "\n";
  } else if (options.csv) {
    std::cout << to_csv(slack::models::model_list_table(models));
  } else {
    for (nlohmann::json& model : models) model["state"] = state_phrase(model);
    print_model_table(slack::models::model_list_table(models, machine_clock()));
  }
  return kDone;
}

int show_model(const ModelOptions& options, AdminClient& client) {
  const std::string target = "/models/" + options.encoded_name() +
                             (options.days ? "?days=" + std::to_string(*options.days) : "");
  auto result = client.ask("GET", target);
  while (result && options.complete && slack::true_at(*result, "partial")) {
    result = await_back_fill(client, options.name);
    if (result) result = client.ask("GET", target);
  }
  if (!result) return failed(result.error(), client.failure());
  slack::incident::Table table{(*result)["columns"].get<std::vector<std::string>>()};
  for (const nlohmann::json& row : (*result)["rows"]) {
    auto& cells = table.rows.emplace_back();
    for (const std::string& column : table.columns) cells.push_back(slack::child(row, column));
  }
  if (options.json) std::cout << result->dump() << "\n";
  if (options.csv) std::cout << to_csv(table);
  if (!options.json && !options.csv) print_model_table(table);
  if (slack::true_at(*result, "partial")) {
    std::cerr << "This result is partial: the model is " << state_phrase(*result)
              << ". Use --complete to wait for it.\n";
  }
  if (slack::true_at(*result, "truncated")) {
    std::cerr << "The model has more than " << slack::incident::kGroupsMax
              << " groups. The last row combines the rest.\n";
  }
  return kDone;
}

int replay_model(const ModelOptions& options, AdminClient& client) {
  auto model = client.ask("POST", "/replay/" + options.encoded_name());
  if (model && !options.detach) model = await_back_fill(client, options.name);
  if (!model) return failed(model.error(), client.failure());
  if (model->is_null()) return failed(crdt::Error("the model was deleted during the replay"));
  if (options.json) {
    std::cout << model->dump() << "\n";
  } else {
    std::cout << "Every peer rebuilds " << options.name << ". On this peer it is "
              << state_phrase(*model) << ".\n";
  }
  return kDone;
}

// Adds the options that all these commands have. The result lives as long as `command`.
ModelOptions& configure_model_command(CLI::App& command, Action& action, ModelCommand run) {
  const auto options = std::make_shared<ModelOptions>();
  add_peer_action(command, options, action, run);
  command.add_flag("--json", options->json, "Print JSON");
  return *options;
}

}  // namespace

void add_models(CLI::App& app, Action& action) {
  CLI::App* models = app.add_subcommand("models", "List the read models, or show one's result");
  models->require_subcommand(1);
  models->footer(
      "`muster apply` declares read models.\n\n"
      "Example:\n  muster models show stats");

  CLI::App* list = models->add_subcommand("list", "List the models and their states on one peer");
  list->add_flag("--csv", configure_model_command(*list, action, list_models).csv, "Print CSV")
      ->excludes("--json");
  list->footer("Example:\n  muster models list");

  CLI::App* show = models->add_subcommand("show", "Print a model's result; times are in seconds");
  ModelOptions& options = configure_model_command(*show, action, show_model);
  show->add_option("name", options.name, "The model")->required();
  show->add_flag("--csv", options.csv, "Print CSV")->excludes("--json");
  show->add_flag("--complete", options.complete, "Wait until the result is not partial");
  show->add_option("--days", options.days, "For stats: only incidents declared in the last N days");
  show->footer("Example:\n  muster models show added --csv");
}

void add_replay(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("replay", "Rebuild a read model on every peer");
  ModelOptions& options = configure_model_command(*command, action, replay_model);
  command->add_option("name", options.name, "The model")->required();
  command->add_flag("--detach", options.detach, "Do not wait for this peer to finish");
  command->footer(
      "The model's results are partial until the replay ends. Interrupting this command does not\n"
      "stop the replay.\n\n"
      "Example:\n  muster replay added");
}

}  // namespace node::cli
