// `muster bootstrap`: sets up peers in containers from one shared file.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>
#include <string>
#include "node/cli/bootstrap/cluster_keys.h"
#include "node/cli/bootstrap/commands.h"
#include "node/cli/bootstrap/peer_config.h"
#include "node/cli/bootstrap/peer_directory.h"
#include "node/cli/cluster/node_files.h"
#include "node/cli/cluster/operator_key.h"
#include "node/config/files.h"
#include "node/core/display_text.h"
#include "node/os/entropy.h"
#include "node/os/named_file.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

struct BootstrapInitOptions {
  ClusterLayout layout;
  std::string file;
  std::string operator_dir;
  bool if_missing = false;
};

struct BootstrapPeerOptions {
  std::string file;
  std::string dir = "/var/lib/muster";
  std::string name;
  SettingOptions given;
};

struct BootstrapRekeyOptions {
  std::string name;
  std::string file;
  std::string operator_key;
};

crdt::Result<void> write_bootstrap_file(const std::string& path, const ClusterKeys& keys) {
  if (path == "-") {
    std::cout << cluster_keys_text(keys);
    return {};
  }
  const ScopedOwnerPrivileges rights(path);
  return replace_file(path, cluster_keys_text(keys));
}

// Reuses existing keys, so that an interrupted command can be repeated.
crdt::Result<OperatorKey> operator_key_in(const std::string& dir) {
  const std::string path = dir + "/operator.key";
  if (is_missing_file(path)) {
    if (const auto made = make_operator_keys(dir); !made) return made.error();
  }
  return read_operator_key(path);
}

int run_bootstrap_init(const BootstrapInitOptions& options) {
  const ClusterLayout& layout = options.layout;
  if (const auto valid = check_layout(layout); !valid) return failed(valid.error(), kUnusable);
  if (options.file != "-" && !is_missing_file(options.file)) {
    if (!options.if_missing) {
      return failed(crdt::Error(options.file + " already exists; a new file would create a " +
                                "different cluster, so choose another name"),
                    kUnusable);
    }
    const auto existing = read_bootstrap_file(options.file);
    if (!existing) return failed(existing.error(), kUnusable);
    std::cerr << "Keeping " << options.file << " of cluster " << existing->cluster << ".\n";
    return kDone;
  }
  const auto key = operator_key_in(options.operator_dir);
  if (!key) return failed(key.error(), kUnusable);
  crdt::Rng rng(seed_from_system());
  const ClusterKeys keys = draw_cluster_keys(layout, key->seed, key->operators, rng);
  if (const auto written = write_bootstrap_file(options.file, keys); !written) {
    return failed(written.error());
  }
  std::cerr << "Created cluster " << keys.cluster << " with keys for "
            << keys.peers.front().entry.member.name << " to " << keys.peers.back().entry.member.name
            << ". It is ready when the first " << layout.initial_peers << " run.\n"
            << "Keep the bootstrap file secret, and keep a copy: a restore needs it.\n"
            << "The operator keys are in " << options.operator_dir << ". Peers do not need them.\n";
  return kDone;
}

int run_bootstrap_peer(const BootstrapPeerOptions& options) {
  const auto keys = read_bootstrap_file(options.file);
  if (!keys) return failed(keys.error(), kUnusable);
  const std::string name = options.name.empty() ? default_name() : options.name;
  const auto index = keys->index_of(name);
  if (!index) return failed(index.error(), kUnusable);
  const PeerKeys& peer = keys->peers[*index];
  for (const std::string& text : {options.given.defaults, options.given.settings}) {
    const auto config = bootstrap_config(*keys, peer, text);
    if (!config) return failed(config.error(), kUnusable);
  }
  const auto file = read_settings_file(options.given.file);
  if (const auto entered = make_dir_and_drop_privileges(options.dir); !entered) {
    return failed(entered.error(), kUnusable);
  }
  const auto created = prepare_peer_directory(options.dir, *keys, peer);
  if (!created) return failed(created.error(), kUnusable);
  const auto warnings = rewrite_peer_config(options.dir, *keys, peer, options.given, file);
  if (!warnings) return failed(warnings.error(), kUnusable);
  for (const std::string& warning : *warnings)
    std::cerr << "muster: WARNING: " << escape_control(warning) << "\n";
  std::cout << (*created ? "Created" : "Found") << " peer " << name << " of cluster "
            << keys->cluster << " in " << options.dir << ".\n";
  return kDone;
}

int run_bootstrap_rekey(const BootstrapRekeyOptions& options) {
  if (options.file == "-" && options.operator_key == "-") {
    return failed(crdt::Error("only one of --file and --operator-key can be -"), kUnusable);
  }
  const auto key = read_operator_key(options.operator_key);
  if (!key) return failed(key.error(), kUnusable);
  auto keys = read_bootstrap_file(options.file);
  if (!keys) return failed(keys.error(), kUnusable);
  crdt::Rng rng(seed_from_system());
  add_proof_of(*keys, verify_key_of(key->seed), key->rotations);
  if (const auto replaced = replace_peer_key(*keys, options.name, key->seed, rng); !replaced) {
    return failed(replaced.error(), kUnusable);
  }
  if (const auto written = write_bootstrap_file(options.file, *keys); !written) {
    return failed(written.error());
  }
  std::cerr << options.name << " has a new key. Start it with this file and an empty directory.\n";
  return kDone;
}

void add_bootstrap_init(CLI::App& parent, Action& action) {
  auto options = std::make_shared<BootstrapInitOptions>();
  ClusterLayout& layout = options->layout;
  CLI::App* command =
      parent.add_subcommand("init", "Create a cluster's bootstrap file and operator keys");
  command->add_option("--cluster", layout.cluster, "Name of the cluster")->required();
  command->add_option("--file", options->file, "Bootstrap file to create; - for standard output")
      ->required();
  command->add_option("--operator-dir", options->operator_dir, "Directory for the operator keys")
      ->required();
  command->add_option("--peers", layout.initial_peers, "Number of initial peers; default: 3");
  const CLI::Option* most = command->add_option(
      "--max-peers", layout.peers_max, "Number of peers to create keys for, up to 26; default: 9");
  command->add_option("--prefix", layout.prefix,
                      "Peers are named PREFIX-0, PREFIX-1 and so on; default: muster");
  command->add_option("--address", layout.address,
                      "Address of each peer, with {name} or {number}; default: " + layout.address);
  command->add_flag("--if-missing", options->if_missing, "Do nothing if the file already exists");
  command->footer(
      "Example:\n  muster bootstrap init --cluster production --file bootstrap.json \\\n"
      "    --operator-dir ~/muster-operator");
  command->callback([options, most, &action] {
    ClusterLayout& chosen = options->layout;
    if (most->count() == 0) chosen.peers_max = std::max(chosen.peers_max, chosen.initial_peers);
    action = [options] { return run_bootstrap_init(*options); };
  });
}

void add_bootstrap_peer(CLI::App& parent, Action& action) {
  auto options = std::make_shared<BootstrapPeerOptions>();
  CLI::App* command =
      parent.add_subcommand("peer", "Prepare this peer's directory; run it before every start");
  command->add_option("--file", options->file, "Bootstrap file; - for standard input")->required();
  command->add_option("--dir", options->dir, "The peer's directory; default: " + options->dir);
  command->add_option("--name", options->name, "The peer's name; default: the host name");
  command
      ->add_option("--defaults", options->given.defaults,
                   "JSON object with the deployment's defaults")
      ->envname("MUSTER_DEFAULTS");
  command
      ->add_option("--settings", options->given.settings, "JSON object to merge into config.json")
      ->envname("MUSTER_SETTINGS");
  command->add_option("--settings-file", options->given.file,
                      "YAML or JSON file to merge last, if it exists");
  command->add_flag("--strict", options->given.strict,
                    "Also read the secrets, and exit with 2 if anything is invalid");
  command->footer(
      "Every run rewrites config.json, and names the settings that it drops. Keys and data stay.\n"
      "With --defaults or --settings-file, a setting is dropped only if you set it to null, or\n"
      "delete it from the --settings or the file that had it.\n"
      "If a key or a value is invalid, a valid config.json is kept, with a warning.\n"
      "\nExample:\n  muster bootstrap peer --file bootstrap.json \\\n"
      "    --settings '{\"slack\": {\"signing_secret_env\": \"SLACK_SIGNING_SECRET\"}}'");
  command->callback(
      [options, &action] { action = [options] { return run_bootstrap_peer(*options); }; });
}

void add_bootstrap_rekey(CLI::App& parent, Action& action) {
  auto options = std::make_shared<BootstrapRekeyOptions>();
  CLI::App* command =
      parent.add_subcommand("rekey", "Give a removed peer a new key, so that it can return");
  command->add_option("PEER", options->name, "The peer's name")->required();
  command
      ->add_option("--file", options->file,
                   "Bootstrap file to update; - for standard input and output")
      ->required();
  add_operator_option(*command, options->operator_key);
  command->footer(
      "The old key stays a member until you run `muster peers remove`, so run that first.\n"
      "\nExample:\n  muster bootstrap rekey muster-3 --file bootstrap.json \\\n"
      "    --operator-key ~/muster-operator/operator.key");
  command->callback(
      [options, &action] { action = [options] { return run_bootstrap_rekey(*options); }; });
}

}  // namespace

void add_bootstrap(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("bootstrap", "Set up peers in containers from one shared file");
  command->require_subcommand(1);
  add_bootstrap_init(*command, action);
  add_bootstrap_peer(*command, action);
  add_bootstrap_rekey(*command, action);
  command->footer(
      "Run `init` once. Run `peer` in each container before `muster serve`.\n"
      "\nExample:\n  muster bootstrap peer --file bootstrap.json && muster serve");
}

}  // namespace node::cli
