// The `muster` program. Each subcommand is defined in node/cli.
#include <sys/prctl.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <string>
#include <vector>
#include "node/cli/app/commands.h"
#include "node/cli/app/manifest.h"
#include "node/cli/bootstrap/commands.h"
#include "node/cli/cluster/commands.h"
#include "node/cli/common/command.h"
#include "node/cli/data/commands.h"
#include "node/cli/diagnose/commands.h"
#include "node/cli/keys/commands.h"
#include "node/cli/program/completion.h"
#include "node/cli/program/launcher.h"
#include "node/cli/program/program.h"
#include "node/cli/proxy/commands.h"
#include "node/cli/setup/commands.h"
#include "node/picture/worker.h"

extern "C" {
// jemalloc reads this before main; its name is jemalloc's. One thread needs one arena.
const char* malloc_conf = "narenas:1";
}

namespace {

template <const node::cli::ExternalCommand& kCommand>
void list(CLI::App& app, node::cli::Action& /*action*/) {
  node::cli::add_external(app, kCommand);
}

// Commands are listed as they are added, by group.
void add_commands(CLI::App& app, node::cli::Action& action) {
  using Add = void (*)(CLI::App&, node::cli::Action&);
  const auto group = [&](const char* title, std::initializer_list<Add> commands) {
    for (const Add add : commands) {
      add(app, action);
      app.get_subcommands({}).back()->group(title);
    }
  };
  using namespace node::cli;
  group("Try it", {list<kDemoCommand>, list<kFakeSlackCommand>, add_slack, list<kBenchCommand>});
  group("Run a peer", {add_setup, add_init, add_join, add_bootstrap, add_serve, add_status,
                       add_doctor, add_selftest});
  group("Run a cluster", {add_invite, add_peers, add_proxy, add_keys, add_settings, add_admins,
                          add_sign_ins, add_config, add_forget, add_audit});
  group("Set up alerts and paging",
        {add_apply, add_check, add_providers, add_rehearse, add_migrate});
  group("Be on call",
        {add_on_call, add_away, add_overrides, add_page, add_alerts, add_maintenance});
  group("Work with incidents", {add_ir, add_status_page, add_models, add_replay, add_events});
  group("Manage the Slack app", {add_manifest, add_onboard, add_personas});
  group("Back up and restore", {add_backup, add_restore, add_export, add_import});
  group("Configure your shell", {add_completion});
}

void define_muster(CLI::App& app, node::cli::Action& action) {
  app.footer(
      "Each command's --help shows an example. Commands find the local peer through --config,\n"
      "MUSTER_CONFIG or /var/lib/muster/config.json. The file name - means standard input or\n"
      "standard output.\n\n"
      "Exit codes:\n"
      "  0  Success\n"
      "  1  The operation failed\n"
      "  2  Invalid arguments, configuration or store\n"
      "  3  The change was made, but fewer peers confirmed it than --wait requires");
  add_commands(app, action);
}

// The release archive has its own C library, which must not load the system's character sets.
void use_bundled_character_sets() {
  std::error_code ignored;
  const auto folder = node::running_program().parent_path().parent_path() / "lib/gconv";
  if (folder.is_absolute() && std::filesystem::exists(folder / "gconv-modules", ignored))
    ::setenv("GCONV_PATH", folder.c_str(), 0);
}

}  // namespace

int main(int argc, char** argv) {
  // Workers are started as /proc/self/exe, which top and pkill would show as "exe".
  ::prctl(PR_SET_NAME, "muster");
  // Log rotation may signal every process named muster. Only a running server reacts.
  std::signal(SIGUSR1, SIG_IGN);
  if (argc == 2 && argv[1] == node::kPictureWorkerArgument) return node::picture_worker_main();
  use_bundled_character_sets();
  std::vector<std::string> words(argv + 1, argv + argc);
  if (!words.empty() && words.front() == "version") words.front() = "--version";
  if (!words.empty() && words.front() == "help") {
    words.erase(words.begin());
    words.emplace_back("--help");
  }
  if (const auto command = node::cli::find_external(words)) {
    return node::cli::exec_external(*command, words);
  }
  return node::cli::run_program(define_muster, words);
}
