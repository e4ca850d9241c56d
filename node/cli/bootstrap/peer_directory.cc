#include "node/cli/bootstrap/peer_directory.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/bytes.h"
#include "node/config/check.h"
#include "node/config/config.h"
#include "node/config/files.h"
#include "node/config/membership_file.h"
#include "node/net/host_port.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

constexpr std::array<const char*, 7> kKeysOfIdentity{"/name",
                                                     "/letter",
                                                     "/data_dir",
                                                     "/identity_file",
                                                     "/peers/cluster",
                                                     "/peers/membership_file",
                                                     "/peers/cluster_secret_file"};

// Other peers learn of a later peer when it dials them and presents its entry.
Membership starting_membership(const ClusterKeys& keys, const PeerKeys& self) {
  Membership membership{keys.operators, keys.rotations};
  for (const PeerKeys& peer : keys.peers) {
    if (!peer.initial && peer.entry != self.entry) continue;
    membership.entries.push_back(gossip::to_record(keys.cluster, peer.entry));
  }
  return membership;
}

// Fails with `conflict` if the file exists and holds anything but `hex`.
crdt::Result<void> expect_key_file(const std::string& path, const std::string& hex,
                                   const std::string& conflict) {
  if (is_missing_file(path)) return {};
  const auto file = read_text_file(path);
  if (!file) return file.error();
  if (without_padding(file->text) != hex) return crdt::Error(conflict);
  return {};
}

// A script may add Slack's credentials to config.json before it starts the peer.
bool lacks_only_credentials(const std::string& config, const std::string& path) {
  auto completed = nlohmann::json::parse(config);
  completed.merge_patch({{"slack", {{"signing_secret_env", "SLACK_SIGNING_SECRET"}}}});
  return check_config(completed.dump(), path, ConfigCheck::kKeys).has_value();
}

}  // namespace

crdt::Result<std::string> bootstrap_config(const ClusterKeys& keys, const PeerKeys& peer,
                                           const std::string& settings) {
  const gossip::Member& member = peer.entry.member;
  const auto address = parse_host_port(member.address);
  if (!address) return address.error();
  const bool is_v6 = address->host.contains(':');
  const nlohmann::json defaults{
      {"name", member.name},
      {"letter", std::string(1, member.suffix)},
      {"data_dir", "store"},
      {"identity_file", "identity.key"},
      {"slack", {{"listen", "0.0.0.0:8080"}}},
      {"admin", {{"listen", "127.0.0.1:8081"}}},
      {"peers",
       {{"listen", to_string(HostPort{is_v6 ? "::" : "0.0.0.0", address->port})},
        {"address", member.address},
        {"cluster", keys.cluster},
        {"membership_file", "membership"},
        {"cluster_secret_file", "cluster-secret"}}}};
  nlohmann::json config = defaults;
  if (!without_padding(settings).empty()) {
    const auto patch = parse_config(settings, "the settings");
    if (!patch) return patch.error();
    config.merge_patch(*patch);
  }
  for (const char* path : kKeysOfIdentity) {
    const nlohmann::json::json_pointer pointer(path);
    if (config.contains(pointer) && config.at(pointer) == defaults.at(pointer)) continue;
    std::string key = path + 1;
    std::ranges::replace(key, '/', '.');
    return crdt::Error("the settings may not change " + key + ", which the bootstrap sets");
  }
  return config.dump(2) + "\n";
}

crdt::Result<bool> prepare_peer_directory(const std::string& dir, const ClusterKeys& keys,
                                          const PeerKeys& peer) {
  if (!is_missing_file(dir + "/data.mdb")) {
    return crdt::Error(dir + " holds the store of a peer that was set up by hand; keep that " +
                       "peer's configuration, or use an empty directory");
  }
  const std::string& name = peer.entry.member.name;
  const std::string secret = crdt::to_hex(gossip::view_of(keys.secret.bytes));
  const std::string identity = gossip::exposed_hex(peer.identity);
  const auto same_cluster = expect_key_file(
      dir + "/cluster-secret", secret,
      dir + " belongs to another cluster; use the bootstrap file from which it was created");
  if (!same_cluster) return same_cluster.error();
  const auto same_peer = expect_key_file(
      dir + "/identity.key", identity,
      dir + " holds a key that is not the key of " + name + " in the bootstrap file; check the " +
          "peer's name or, after `muster bootstrap rekey`, start with an empty directory");
  if (!same_peer) return same_peer.error();

  const bool is_new = is_missing_file(dir + "/identity.key");
  // The server refills an empty store from other peers if membership.bootstrapped exists.
  const std::array<std::pair<const char*, std::string>, 4> files{
      {{"/membership.bootstrapped", "This peer syncs an empty store before it serves.\n"},
       {"/membership", membership_text(starting_membership(keys, peer))},
       {"/cluster-secret", secret + "\n"},
       {"/identity.key", identity + "\n"}}};
  for (const auto& [file, text] : files) {
    if (!is_missing_file(dir + file)) continue;
    if (const auto written = replace_file(dir + file, text); !written) return written.error();
  }
  return is_new;
}

crdt::Result<std::string> keep_previous_config(const std::string& dir, const crdt::Error& fault,
                                               bool strict) {
  const std::string path = dir + "/config.json";
  const std::string message = "the settings are invalid: " + fault.message;
  const auto current = read_text_file(path);
  if (strict || !current || !check_config(current->text, path, ConfigCheck::kKeys))
    return crdt::Error(message);
  return message + ". NONE OF THEM WERE APPLIED: the peer keeps its previous " + path;
}

crdt::Result<std::string> install_config(const std::string& dir, const std::string& config,
                                         bool strict) {
  const std::string path = dir + "/config.json";
  const auto current = read_text_file(path);
  // An init container does not see the peer's secrets, so they are read only on request.
  const auto valid =
      check_config(config, path, strict ? ConfigCheck::kKeysAndSecrets : ConfigCheck::kKeys);
  std::string warning;
  if (!valid) {
    auto kept = keep_previous_config(dir, valid.error(), strict);
    if (kept || strict || !lacks_only_credentials(config, path)) return kept;
    warning =
        "the peer cannot serve Slack unless the cluster has its settings: " + valid.error().message;
  }
  // Skipping an unchanged file lets a peer with a full disk restart.
  if (!current || current->text != config) {
    if (const auto written = replace_file(path, config); !written) return written.error();
  }
  return warning;
}

}  // namespace node::cli
