// `muster rehearse`: copies what paging needs from a peer or a backup, and hands it to muster-sim.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstring>
#include <memory>
#include <nlohmann/json.hpp>

#include "node/backup/stored_settings.h"
#include "node/cli/app/commands.h"
#include "node/cli/app/forked.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/data/settings_files.h"
#include "node/os/clock.h"
#include "node/process/memory_file.h"
#include "node/process/programs.h"

namespace node::cli {
namespace {

struct RehearseOptions {
  AdminOptions admin;
  std::string file;
  std::string backup;
  bool prune = false;
  bool json = false;
  std::string html;
  int failures = 1;
  int scenario = 0;
};

crdt::Result<std::string> copy_for_rehearsal(const RehearseOptions& options) {
  const auto files = options.file.empty() ? SettingsFiles() : SettingsFiles::read(options.file);
  if (!files) return files.error();
  const nlohmann::json file = files->count() == 0 ? nlohmann::json() : files->merged();
  if (!options.backup.empty()) {
    const auto backup = open_to_read(options.backup);
    if (!backup) return backup.error();
    auto copy = rehearsal_copy_of_backup(*backup, file, options.prune, read_clock().wall);
    if (!copy) return files->located(copy.error());
    return copy;
  }
  auto client = AdminClient::open(options.admin, AdminClient::kWriteConcernTimeout);
  if (!client) return client.error();
  auto answer =
      client->call("POST", options.prune ? "/rehearsal-copy?prune=true" : "/rehearsal-copy", file);
  if (!answer) return answer.error();
  if (answer->status == 404)
    return crdt::Error("that peer's release cannot rehearse; upgrade it, or use --backup");
  if (answer->status != 200) return files->located(refusal_in(*answer));
  return std::move(answer->body);
}

// Exit code 1 means that someone would not be woken, so every other failure has 2.
int run_rehearse(const RehearseOptions& options) {
  const auto program = find_muster_program("muster-sim");
  if (!program) return failed(program.error(), kUnusable);
  MemoryFile copy;
  const int code = run_forked([&] {
    const auto text = copy_for_rehearsal(options);
    if (!text) return failed(text.error());
    copy.append(*text);
    return copy.error() == 0 ? kDone : failed(crdt::Error(std::strerror(copy.error())));
  });
  if (code != kDone) return kUnusable;
  std::vector<std::string> words{*program, "rehearse",
                                 "--failures=" + std::to_string(options.failures)};
  if (options.json) words.emplace_back("--json");
  if (!options.html.empty()) words.push_back("--html=" + options.html);
  if (options.scenario > 0) words.push_back("--scenario=" + std::to_string(options.scenario));
  ::dup2(copy.descriptor(), STDIN_FILENO);
  return failed(replace_process(words), kUnusable);
}

}  // namespace

void add_rehearse(CLI::App& app, Action& action) {
  const auto options = std::make_shared<RehearseOptions>();
  CLI::App* command =
      app.add_subcommand("rehearse", "Find out who would be woken if a site or a provider failed");
  CLI::Option* file = command->add_option(
      "file", options->file,
      "A file or a folder for `muster apply`, to try on top of the stored settings");
  command
      ->add_flag("--prune", options->prune,
                 "Try that file as `muster apply --prune` would apply it")
      ->needs(file);
  command->add_option("--backup", options->backup, "Rehearse this backup, without a running peer");
  command->add_option("--failures", options->failures, "How many things fail at once: 1 or 2")
      ->check(CLI::Range(1, 2));
  CLI::Option* json = command->add_flag("--json", options->json, "Print the result as JSON");
  command->add_option("--html", options->html,
                      "Also write a grid of services and failures to this file");
  command
      ->add_option("--scenario", options->scenario,
                   "Print the finding with this number as a scenario")
      ->check(CLI::Range(1, 1'000'000))
      ->excludes(json);
  add_admin_options(*command, options->admin);
  command->footer(
      "For each service and each set of people on call in the next four weeks, an urgent alert\n"
      "fires in a simulated cluster, and nobody answers. That is repeated with each site, each\n"
      "provider and Slack lost. Nothing is sent or stored.\n\n"
      "The exit code is 1 if someone would not be woken, and 2 if the rehearsal could not run.\n\n"
      "Examples:\n  sudo muster rehearse\n  sudo muster rehearse on-call.yaml --html grid.html");
  command->callback([options, &action] {
    if (options->backup.empty()) require_peer(options->admin);
    action = [options] { return run_rehearse(*options); };
  });
}

}  // namespace node::cli
