// The directory of a new peer, as `muster setup`, `muster init` and `muster join` write it.
//
// It holds config.json and identity.key. A cluster with an operator adds membership and
// cluster-secret. Slack's secrets are written if they are known. All files have mode 0600, and no
// existing file is replaced.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "gossip/crypto/noise_keys.h"
#include "node/config/membership_file.h"

namespace node::cli {

struct ListenAddresses {
  std::string peers = "0.0.0.0:7100";
  std::string slack = "127.0.0.1:8080";
  std::string admin = "127.0.0.1:8081";
};

struct NodeFiles {
  std::string dir;
  std::string name;
  std::string cluster;
  std::string address;  // Where peers dial it; only of a cluster with operators.
  char suffix = 'a';
  ListenAddresses listen_addresses;
  gossip::PrivateKey identity;
  std::optional<Membership> membership;
  gossip::PreSharedKey cluster_secret;  // Where there is a membership.
  // Slack's secrets. An empty one is not written.
  std::string signing_secret;
  std::string bot_token;
  std::string app_token;
  std::string client_secret;
  nlohmann::json slack_settings = nlohmann::json::object();  // More keys for the `slack` section.
  nlohmann::json sections = nlohmann::json::object();        // See slack::ConfigSection::copy.
  bool socket_mode = false;
};

// What is wrong with the names and addresses that were asked for.
[[nodiscard]] crdt::Result<void> check_names(const std::string& name, const std::string& cluster,
                                             const ListenAddresses& listen_addresses);

// This machine's name and the port of `listen`: where peers dial unless somebody says otherwise.
[[nodiscard]] std::string default_address(const std::string& listen);
[[nodiscard]] std::string default_name();

// The letter of `name` in task numbers: the one its number or its last letter stands for.
[[nodiscard]] char default_suffix(const std::string& name);

// Returns " --config DIR/config.json", or nothing if that is the default configuration.
[[nodiscard]] std::string config_argument(const std::string& dir);

// The command that starts the peer in `dir`. For the package's directory, it starts the service.
[[nodiscard]] std::string start_command(const std::string& dir);

// Fails if the effective user cannot create files in `dir`.
[[nodiscard]] crdt::Result<void> require_writable(const std::string& dir);

// An Error where the folder holds a configuration already.
[[nodiscard]] crdt::Result<void> refuse_existing(const std::string& dir);

// The identity in the folder, or a new one that is now there: a joiner that was interrupted goes on
// with the key that its token may be bound to.
[[nodiscard]] crdt::Result<gossip::PrivateKey> load_or_create_identity(const std::string& dir);

// All but the identity.
[[nodiscard]] crdt::Result<void> write_files(const NodeFiles& files);

}  // namespace node::cli
