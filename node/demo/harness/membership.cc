#include "node/demo/harness/membership.h"

#include "crdt/base/bytes.h"
#include "node/cli/cluster/node_files.h"
#include "node/demo/harness/loopback_port.h"
#include "node/os/entropy.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

// Adds what the cluster's options say to a new configuration.
crdt::Result<void> apply_cluster_options(const LocalCluster& cluster, const LocalPeer& peer) {
  const LocalCluster::Options& options = cluster.options();
  nlohmann::json settings = peer.listen_settings();
  if (!options.slack_api_url.empty()) {
    settings["slack"]["api_url"] = options.slack_api_url;
    settings["slack"]["bot_token_file"] = "bot-token";
    if (auto done = replace_file(peer.file("bot-token"), options.bot_token); !done) return done;
  }
  if (auto merged = peer.merge_settings(settings); !merged) return merged;
  return peer.merge_settings(options.settings);
}

// Returns the entry for `other` in the list of `peer`.
crdt::Result<nlohmann::json> list_entry_for(const LocalCluster& cluster, const LocalPeer& peer,
                                            const LocalPeer& other) {
  const auto identity = load_or_create_identity(other.folder());
  if (!identity) return identity.error();
  const std::uint16_t port = cluster.options().relayed
                                 ? cluster.links().lane(peer.number(), other.number())
                                 : other.peers_port();
  return nlohmann::json{{"name", other.name()},
                        {"address", loopback_address(port)},
                        {"public_key", gossip::to_hex(gossip::public_key_of(*identity))}};
}

// Runs `muster init` or `muster join` for the peer.
CommandResult run_for_new_peer(const LocalCluster& cluster, const LocalPeer& peer,
                               std::vector<std::string> arguments) {
  arguments.insert(arguments.end(), {"--name", peer.name(), "--dir", peer.folder(), "--listen",
                                     loopback_address(peer.peers_port()), "--slack-listen",
                                     loopback_address(peer.slack_port()), "--admin-listen",
                                     loopback_address(peer.admin_port())});
  if (cluster.options().relayed) {
    arguments.insert(arguments.end(),
                     {"--address", loopback_address(cluster.links().entrance(peer.number()))});
  }
  return run_cli(cluster, std::move(arguments));
}

}  // namespace

crdt::Result<std::string> load_or_create_secret(const std::string& file, std::size_t digits,
                                                std::string text) {
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) {
    const crdt::Rng::Seed bytes = seed_from_system();
    if (text.empty())
      text = crdt::to_hex({reinterpret_cast<const char*>(bytes.data()), digits / 2});
    if (auto written = write_new_file(file, text + "\n"); !written) return written.error();
  }
  const auto stored = read_text_file(file);
  if (!stored) return stored.error();
  return std::string(without_padding(stored->text));
}

crdt::Result<void> write_listed_peers(const LocalCluster& cluster) {
  for (const LocalPeer& peer : cluster) {
    std::error_code error;
    std::filesystem::create_directories(peer.folder(), error);
    if (error)
      return crdt::Error("cannot create " + peer.folder().string() + ": " + error.message());
    if (const auto key = load_or_create_identity(peer.folder()); !key) return key.error();
  }
  for (const LocalPeer& peer : cluster) {
    nlohmann::json others = nlohmann::json::array();
    for (const LocalPeer& other : cluster) {
      if (&other == &peer) continue;
      const auto entry = list_entry_for(cluster, peer, other);
      if (!entry) return entry.error();
      others.push_back(*entry);
    }
    const std::string secret_file = peer.folder().parent_path() / "signing-secret";
    const nlohmann::json config = {{"name", peer.name()},
                                   {"letter", letter_of_peer(peer.number())},
                                   {"data_dir", peer.store().string()},
                                   {"identity_file", peer.file("identity.key")},
                                   {"drain_ms", 0},  // Only a load balancer needs a drain.
                                   {"slack", {{"signing_secret_file", secret_file}}},
                                   {"peers", {{"cluster", "demo"}, {"list", others}}},
                                   {"log", {{"level", "info"}, {"file", peer.file("log")}}}};
    if (auto written = replace_file(peer.config(), config.dump()); !written) return written;
    if (auto applied = apply_cluster_options(cluster, peer); !applied) return applied;
  }
  return {};
}

crdt::Result<void> enable_oauth(const LocalCluster& cluster, const nlohmann::json& settings) {
  const std::string file = std::filesystem::canonical(cluster.folder()) / "cluster-secret";
  if (const auto secret = load_or_create_secret(file, 2 * gossip::kKeyBytes); !secret)
    return secret.error();
  nlohmann::json patch = {{"peers", {{"cluster_secret_file", file}}}};
  patch.merge_patch(settings);
  for (const LocalPeer& peer : cluster) {
    if (auto merged = peer.merge_settings(patch); !merged) return merged;
  }
  return {};
}

crdt::Result<void> init_first_peer(const LocalCluster& cluster) {
  std::vector<std::string> words = cluster.options().init_arguments;
  words.insert(words.begin(),
               {"init", "--cluster", "test", "--operator-dir", cluster.folder() / "operator"});
  const CommandResult made = run_for_new_peer(cluster, cluster[1], words);
  if (made.code != 0) return crdt::Error("muster init failed: " + made.output);
  const auto written =
      replace_file(cluster[1].file("signing-secret"), cluster.signing_secret() + "\n");
  return written ? apply_cluster_options(cluster, cluster[1]) : written;
}

CommandResult run_cli(const LocalCluster& cluster, std::vector<std::string> arguments) {
  const std::filesystem::path file = cluster.folder() / "command-output";
  arguments.insert(arguments.begin(), cluster.options().binary);
  auto process = ChildProcess::start(std::move(arguments), file);
  if (!process) return {.output = process.error().message};
  if (!process->wait(cluster.options().timeouts.start)) process->kill();
  const auto output = read_text_file(file);
  std::error_code ignored;
  std::filesystem::remove(file, ignored);
  return {process->exit_code(), output ? output->text : output.error().message};
}

CommandResult run_as_operator(const LocalCluster& cluster, std::vector<std::string> arguments,
                              int sponsor) {
  arguments.insert(arguments.end(), {"--config", cluster[sponsor].config(), "--operator-key",
                                     cluster.folder() / "operator/operator.key"});
  return run_cli(cluster, std::move(arguments));
}

crdt::Result<std::string> new_join_token(const LocalCluster& cluster, int sponsor) {
  const auto [code, text] = run_as_operator(cluster, {"invite"}, sponsor);
  const std::size_t at = text.find("muster-join-");
  if (code != 0 || at == std::string::npos) return crdt::Error("muster invite failed: " + text);
  return text.substr(at, text.find_first_of(" \n", at) - at);
}

CommandResult join_with_token(const LocalCluster& cluster, const LocalPeer& peer,
                              const std::string& token) {
  return run_for_new_peer(cluster, peer, {"join", token});
}

crdt::Result<void> invite_and_join(const LocalCluster& cluster, const LocalPeer& peer,
                                   int sponsor) {
  const auto token = new_join_token(cluster, sponsor);
  if (!token) return token.error();
  const CommandResult joined = join_with_token(cluster, peer, *token);
  if (joined.code != 0) return crdt::Error("muster join failed: " + joined.output);
  return apply_cluster_options(cluster, peer);
}

}  // namespace node::cli
