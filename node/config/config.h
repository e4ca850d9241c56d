// The configuration file of `muster serve`. docs/reference/configuration.md lists its keys.
//
// Unknown keys are errors, because a misspelled limit would otherwise be ignored. An error names
// the file and the key. Settings that are valid but unwise produce warnings.
#pragma once

#include <chrono>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/config/inputs.h"
#include "node/net/slack_api_config.h"
#include "node/os/log.h"
#include "node/replica/replica.h"
#include "node/s3/config.h"
#include "node/telemetry/config.h"
#include "slack/json/value_reader.h"

namespace node {

struct Config {
  ReplicaConfig replica;
  std::string data_dir;
  std::string membership_file;  // Empty where `peers.list` says who belongs to the cluster.
  std::string slack_listen;     // "host:port", as the other two.
  SlackApiConfig slack_api;
  std::string admin_listen = "127.0.0.1:8081";  // Not beyond this machine unless somebody says so.
  std::string peers_listen;
  std::size_t body_bytes_max = 1 << 20;  // Slack's largest payloads are well below.
  std::size_t connections_max = 4096;    // A load balancer's pool, many times over.
  std::uint64_t map_bytes = std::uint64_t{64} << 30;
  std::uint64_t disk_reserve_bytes = std::uint64_t{64} << 20;
  // From SIGTERM until the listeners close, for load balancers to see /readyz. Five seconds are a
  // few checks of most of them; what is sent meanwhile is served.
  std::chrono::milliseconds drain{5'000};
  LogConfig log;
  TelemetryConfig telemetry;
  std::optional<S3Config> s3;
  bool accept_restored = false;  // On the command line only: serve a copy although nobody vouches.
  std::vector<std::string> warnings;
  std::string file;            // Its absolute path.
  slack::SettingTexts values;  // Secrets appear only as fingerprints.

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

[[nodiscard]] crdt::Result<Config> load_config(const std::string& path);
// Also adds the files that it tried to read to `inputs`, even if it fails.
[[nodiscard]] crdt::Result<Config> load_config(const std::string& path, ConfigInputs& inputs);

// Whose store a configuration is about. Its secrets may not be readable for whoever asks.
struct StoreLocation {
  std::string data_dir;
  std::string node;
  std::string cluster;
  std::string membership_file;  // Empty where the configuration lists the peers.
};
[[nodiscard]] crdt::Result<StoreLocation> read_store_location(const std::string& path);

}  // namespace node
