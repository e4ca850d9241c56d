// The `muster` program. Each subcommand is defined in node/cli.
#include <sodium.h>
#include <sys/prctl.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <csignal>
#include <exception>
#include <initializer_list>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/bench/bench.h"
#include "node/cli/app/manifest.h"
#include "node/cli/app/onboard.h"
#include "node/cli/app/personas.h"
#include "node/cli/audit/audit.h"
#include "node/cli/bootstrap/bootstrap.h"
#include "node/cli/cluster/admins.h"
#include "node/cli/cluster/init.h"
#include "node/cli/cluster/invite.h"
#include "node/cli/cluster/join.h"
#include "node/cli/cluster/peers.h"
#include "node/cli/cluster/serve.h"
#include "node/cli/cluster/sign_ins.h"
#include "node/cli/common/command.h"
#include "node/cli/common/help_format.h"
#include "node/cli/data/backup.h"
#include "node/cli/data/config.h"
#include "node/cli/data/events.h"
#include "node/cli/data/export.h"
#include "node/cli/data/forget.h"
#include "node/cli/data/import.h"
#include "node/cli/data/restore.h"
#include "node/cli/demo/demo.h"
#include "node/cli/demo/fake_slack.h"
#include "node/cli/diagnose/doctor.h"
#include "node/cli/diagnose/slack.h"
#include "node/cli/diagnose/status.h"
#include "node/cli/incident/ir.h"
#include "node/cli/models/apply.h"
#include "node/cli/models/models.h"
#include "node/cli/program/completion.h"
#include "node/cli/setup/setup.h"
#include "node/config/reader.h"
#include "node/core/version.h"
#include "node/picture/worker.h"

extern "C" {
// jemalloc reads this before main; its name is jemalloc's. One thread needs one arena.
const char* malloc_conf = "narenas:1";
}

namespace {

std::string no_command(const std::string& typed, const std::vector<std::string>& known,
                       const std::string& above) {
  const std::string nearest = node::nearest_of(typed, known);
  return "there is no command \"" + typed + "\"" +
         (nearest.empty() ? "" : "; did you mean \"" + nearest + "\"?") + " (" + above +
         " --help lists them all)";
}

// Before CLI11 sees the line: it only lists what was left over, or asks for a subcommand.
std::optional<std::string> unknown_command(const CLI::App& app, int argc, char** argv) {
  const CLI::App* above = &app;
  std::string path = app.get_name();
  for (int i = 1; i < argc && argv[i][0] != '-'; ++i) {
    const std::string typed = argv[i];
    std::vector<std::string> known;
    for (const CLI::App* command : above->get_subcommands({})) {
      if (!command->get_name().empty()) known.push_back(command->get_name());  // No option group.
    }
    if (known.empty()) return std::nullopt;
    if (std::find(known.begin(), known.end(), typed) == known.end()) {
      return no_command(typed, known, path);
    }
    above = above->get_subcommand(typed);
    path += " " + typed;
  }
  return std::nullopt;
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
  group("Try it", {add_demo, add_fake_slack, add_slack, add_bench});
  group("Run a peer",
        {add_setup, add_init, add_join, add_bootstrap, add_serve, add_status, add_doctor});
  group("Run a cluster",
        {add_invite, add_peers, add_admins, add_sign_ins, add_config, add_forget, add_audit});
  group("Manage the Slack app", {add_manifest, add_onboard, add_personas});
  group("Work with incidents", {add_ir, add_apply, add_models, add_replay, add_events});
  group("Back up and restore", {add_backup, add_restore, add_export, add_import});
  group("Configure your shell", {add_completion});
}

// Says what is wrong with the line, and where it says how it is written.
int refuse(const CLI::App& app, const CLI::ParseError& error) {
  std::string command = app.get_name();
  for (auto typed = app.get_subcommands(); !typed.empty();) {
    command += " " + typed.front()->get_name();
    typed = typed.front()->get_subcommands();
  }
  return node::cli::failed(crdt::Error(std::string(error.what()) + "; see " + command + " --help"),
                           node::cli::kUnusable);
}

int run(int argc, char** argv) {
  CLI::App app("Muster: a leaderless cluster that runs a Slack app.", "muster");
  app.formatter(std::make_shared<node::cli::HelpFormat>());
  app.require_subcommand(1);
  app.set_version_flag("--version", "muster " + std::string(node::kVersion));
  app.footer(
      "Each command's --help shows an example. Commands find the local peer through --config,\n"
      "MUSTER_CONFIG or /var/lib/muster/config.json. The file name - means standard input or\n"
      "standard output.\n\n"
      "Exit codes:\n"
      "  0  Success\n"
      "  1  The operation failed\n"
      "  2  Invalid arguments, configuration or store\n"
      "  3  The change was made, but fewer peers confirmed it than --wait requires");
  node::cli::Action action;
  add_commands(app, action);
  if (argc < 2) {
    std::cerr << app.help();
    return node::cli::kUnusable;
  }
  if (argv[1] == node::cli::kCompleteArgument) {
    node::cli::print_completions(app, {argv + 2, argv + argc});
    return node::cli::kDone;
  }
  if (const auto unknown = unknown_command(app, argc, argv)) {
    return node::cli::failed(crdt::Error(*unknown), node::cli::kUnusable);
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& wanted) {  // --help and --version.
    return app.exit(wanted);
  } catch (const CLI::ParseError& error) {
    return refuse(app, error);
  }
  return action ? action() : node::cli::kUnusable;
}

}  // namespace

int main(int argc, char** argv) {
  // The demo starts its peers as /proc/self/exe: top and pkill would know them as "exe".
  ::prctl(PR_SET_NAME, "muster");
  // Log rotation may signal every process named muster. Only a running server reacts.
  std::signal(SIGUSR1, SIG_IGN);
  if (argc == 2 && argv[1] == node::kPictureWorkerArgument) return node::picture_worker_main();
  try {
    if (sodium_init() < 0) {
      std::cerr << "muster: libsodium cannot be used on this machine\n";
      return node::cli::kFailed;
    }
    const int code = run(argc, argv);
    if (std::cout.flush() || code != node::cli::kDone) return code;
    return node::cli::failed(crdt::Error("cannot write to standard output; its disk may be full"));
  } catch (const std::exception& error) {
    std::cerr << "muster: " << error.what() << "\n";
    return node::cli::kFailed;
  }
}
