// `muster init`: creates a peer's identity and initial configuration.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/new_peer.h"
#include "node/cli/cluster/peer_options.h"
#include "node/cli/diagnose/doctor_probe.h"

namespace node::cli {
namespace {

struct InitOptions : NewPeer {
  bool no_slack = false;
  bool json = false;
};

void print_secret_step(const InitOptions& options) {
  if (options.no_slack) {
    std::cout << "Next steps:\n  1. Add a provider, such as e-mail, under \"paging\" in "
              << options.dir << "/config.json.\n";
    return;
  }
  std::cout << "Next steps:\n  1. Save Slack's "
            << (options.socket_mode ? "app-level token" : "signing secret") << " as " << options.dir
            << (options.socket_mode ? "/app-token" : "/signing-secret")
            << "\n     and the bot token as " << options.dir << "/bot-token, both with mode 600.\n";
}

void print_next_steps(const InitOptions& options, const std::string& public_key) {
  std::cout << "Created " << options.dir << "/identity.key (keep it secret) and " << options.dir
            << "/config.json.\n\npublic key of " << options.name << ": " << public_key << "\n\n";
  print_secret_step(options);
  std::cout << "  2. Add the other peers to peers.list in config.json, and this one to theirs:\n"
            << "     {\"name\": \"" << options.name << "\", \"address\": \"" << options.address
            << "\", \"public_key\": \"" << public_key << "\"}\n"
            << "     Its task-number suffix is " << options.suffix
            << ". Each peer needs a different one.\n"
            << "  3. Start the peer: " << start_command(options.dir) << "\n";
}

void print_cluster_steps(const InitOptions& options) {
  std::cout << describe_new_cluster(options) << "\n";
  print_secret_step(options);
  std::cout << "  2. Start the peer: " << start_command(options.dir) << "\n"
            << "  3. For each additional peer, run this here, then muster join on its machine:\n"
            << "     muster invite --config " << options.dir << "/config.json --operator-key "
            << options.operator_dir << "/operator.key\n";
}

void print_json(const InitOptions& options, const NodeFiles& files) {
  nlohmann::json made{{"name", options.name},
                      {"cluster", options.cluster},
                      {"letter", options.suffix},
                      {"public_key", gossip::to_hex(gossip::public_key_of(files.identity))},
                      {"config", options.dir + "/config.json"},
                      {"signing_secret", options.dir + "/signing-secret"},
                      {"bot_token", options.dir + "/bot-token"}};
  if (options.socket_mode) {
    made.erase("signing_secret");
    made["app_token"] = options.dir + "/app-token";
  }
  if (options.no_slack) {
    made.erase("signing_secret");
    made.erase("bot_token");
  }
  made["address"] = options.address;
  if (!options.operator_dir.empty()) {
    made["operator_key"] = options.operator_dir + "/operator.key";
    made["recovery_key"] = options.operator_dir + "/recovery.key";
  }
  std::cout << made.dump(2) << "\n";
}

crdt::Result<void> init(InitOptions& options) {
  if (options.no_slack) options.slack_settings["enabled"] = false;
  const auto created = create_peer(options);
  if (!created) return created.error();
  const NodeFiles& files = *created;
  if (options.json) {
    print_json(options, files);
  } else if (!options.operator_dir.empty()) {
    print_cluster_steps(options);
    warn_of_address(options.address);
  } else {
    print_next_steps(options, gossip::to_hex(gossip::public_key_of(files.identity)));
    warn_of_address(options.address);
  }
  return {};
}

int run(InitOptions& options) {
  const auto made = init(options);
  return made ? kDone : failed(made.error(), kUnusable);
}

}  // namespace

void add_init(CLI::App& app, Action& action) {
  auto options = std::make_shared<InitOptions>();
  CLI::App* command = app.add_subcommand("init", "Create a peer, and ask nothing");
  command->add_option("--name", options->name, "Name of the peer")->required();
  command->add_option("--cluster", options->cluster, "Name of the cluster")->required();
  command->add_option("--dir", options->dir, "Directory for the peer; no file is overwritten")
      ->required();
  command->add_option("--operator-dir", options->operator_dir,
                      "Create a cluster that peers can join, and store its operator keys here. "
                      "Without it, each configuration must list the other peers");
  command->add_option("--letter,--suffix", options->suffix,
                      "Suffix of task numbers created during a partition (default: from the name)");
  add_address_options(*command, options->address, options->listen_addresses);
  add_site_options(*command, options->site);
  command->add_flag("--socket-mode", options->socket_mode,
                    "Connect to Slack with an app-level token instead of a public URL");
  command->add_flag("--no-slack", options->no_slack, "Run without Slack")
      ->excludes("--socket-mode");
  command->add_flag("--json", options->json, "Print the public key and file paths as JSON");
  command->footer(
      "For a guided first run, use muster setup.\n\n"
      "Example:\n  muster init --name a --cluster demo --dir /var/lib/muster \\\n"
      "    --operator-dir ~/muster-operator");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace node::cli
