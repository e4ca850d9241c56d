// The configuration file of `muster serve`. docs/reference/configuration.md lists its keys.
//
// Unknown keys are errors, because a misspelled limit would otherwise be ignored. An error names
// the file and the key. Settings that are valid but unwise produce warnings.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/config/inputs.h"
#include "node/core/s3_config.h"
#include "node/net/slack_api_config.h"
#include "node/os/log.h"
#include "node/replica/replica.h"
#include "node/telemetry/config.h"
#include "slack/base/json/value_reader.h"

namespace node {

// For all connections to other systems.
struct NetworkConfig {
  Proxy proxy;          // slack.proxy and s3.proxy replace it.
  std::string ca_file;  // Adds to the system's certificate authorities.
};

struct ConfigSource;

struct Config {
  ReplicaConfig replica;
  std::string data_dir;
  std::string membership_file;  // Empty if `peers.list` defines the members.
  std::string slack_listen;     // All listen addresses are "host:port".
  SlackApiConfig slack_api;
  std::string admin_listen = "127.0.0.1:8081";  // Loopback only by default.
  std::string peers_listen;
  std::string status_listen;             // Empty if the peer does not serve the status page.
  std::size_t body_bytes_max = 1 << 20;  // Well above Slack's largest payloads.
  std::size_t connections_max = 4096;    // Many times a load balancer's pool.
  std::uint64_t map_bytes = std::uint64_t{64} << 30;
  std::uint64_t disk_reserve_bytes = std::uint64_t{64} << 20;
  // The time from SIGTERM until the listeners close, so that load balancers notice /readyz. Five
  // seconds cover a few health checks of most of them. Requests are served meanwhile.
  std::chrono::milliseconds drain{5'000};
  // The same for the only peer of a cluster, unless drain_ms is set. No other peer can take its
  // requests, so this is just long enough for a proxy to begin holding them.
  std::chrono::milliseconds lone_drain{1'000};
  LogConfig log;
  TelemetryConfig telemetry;
  std::optional<S3Config> s3;
  NetworkConfig network;
  // Set only by --accept-restored: serves a restored or copied store without catching up first.
  bool accept_restored = false;
  std::vector<std::string> warnings;
  std::string file;                                 // Its absolute path.
  slack::SettingTexts values;                       // Secrets appear only as fingerprints.
  std::map<std::string, std::string> secret_files;  // See MemberSecrets::file_names.
  std::shared_ptr<const ConfigSource> source;
  // Slack is enabled, but neither a signing secret nor an app-level token is set.
  bool lacks_slack_secret = false;
  std::string for_joiners;  // Replaces member_secrets_text() if the cluster has some settings.

  // Returns what a joining peer receives. See member_secrets.h.
  [[nodiscard]] std::string member_secrets() const;

  [[nodiscard]] bool admits_no_workspace() const {
    return replica.app.oauth() && replica.app.workspaces.empty() && slack_api.token.empty();
  }
};

inline constexpr const char* kNoWorkspaceWarning =
    "no workspace may install the app, because slack.workspaces is empty and there is no bot token";

// Parses the text of a configuration into an object. An error starts with `path`.
[[nodiscard]] crdt::Result<nlohmann::json> parse_config(std::string_view text,
                                                        const std::string& path);

// Reads only the file. See cluster_settings.h for the rest.
[[nodiscard]] crdt::Result<Config> load_config(const std::string& path);
// Also adds the files that it tried to read to `inputs`, even if it fails.
[[nodiscard]] crdt::Result<Config> load_config(const std::string& path, ConfigInputs& inputs);

// Where a peer's store is and which peer owns it. Reading this needs no access to secrets.
struct StoreLocation {
  std::string data_dir;
  std::string node;
  std::string cluster;
  std::string membership_file;  // Empty if the configuration lists the peers.
};
[[nodiscard]] crdt::Result<StoreLocation> read_store_location(const std::string& path);

}  // namespace node
