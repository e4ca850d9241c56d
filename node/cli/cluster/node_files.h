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

struct SiteChoice {
  std::string name;
  std::string url;
};

struct NodeFiles {
  std::string dir;
  std::string name;
  std::string cluster;
  std::string address;  // The advertised address. Written only with `membership`.
  char suffix = 'a';
  ListenAddresses listen_addresses;
  SiteChoice site;
  gossip::PrivateKey identity;
  std::optional<Membership> membership;
  gossip::PreSharedKey cluster_secret;  // Written only with `membership`.
  // Slack's secrets. An empty one is not written.
  std::string signing_secret;
  std::string bot_token;
  std::string app_token;
  std::string client_secret;
  nlohmann::json slack_settings = nlohmann::json::object();  // More keys for the `slack` section.
  nlohmann::json sections = nlohmann::json::object();        // See MemberSecrets.
  nlohmann::json file_names{};                               // See MemberSecrets.
  bool socket_mode = false;
  bool cluster_has_slack = false;  // The file then names only the secrets that are given.
};

// Validates the names and listen addresses, and checks that no two listeners collide.
[[nodiscard]] crdt::Result<void> check_names(const std::string& name, const std::string& cluster,
                                             const ListenAddresses& listen_addresses);

// Checks the `address` that other peers will dial, and makes it agree with `listen`. An empty one
// becomes `listen`, with the host name in place of a wildcard. An IPv6 address turns a listener on
// 0.0.0.0 into one on [::].
[[nodiscard]] crdt::Result<void> complete_address(std::string& address, std::string& listen);
[[nodiscard]] std::string default_name();

// Derives a task-number suffix from the trailing number of `name`, or else from its last letter.
[[nodiscard]] char default_suffix(const std::string& name);

// Returns " --config DIR/config.json", or nothing if that is the default configuration.
[[nodiscard]] std::string config_argument(const std::string& dir);

// The command that starts the peer in `dir`. For the package's directory, it starts the service.
[[nodiscard]] std::string start_command(const std::string& dir, bool may_be_running = false);

// Fails if the effective user cannot create files in `dir`.
[[nodiscard]] crdt::Result<void> require_writable(const std::string& dir);

// Fails if the folder already holds a peer's configuration.
[[nodiscard]] crdt::Result<void> refuse_existing(const std::string& dir);

// Reads the folder's identity key, or creates it. An interrupted join must reuse its key, because
// the token may be bound to it.
[[nodiscard]] crdt::Result<gossip::PrivateKey> load_or_create_identity(const std::string& dir);

// Writes every file except the identity key.
[[nodiscard]] crdt::Result<void> write_files(const NodeFiles& files);

}  // namespace node::cli
