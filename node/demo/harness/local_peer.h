// One `muster serve` on loopback: its folder, its ports and its process.
//
// The folder holds config.json, the store, and the process's output in the file "output". The
// process ends with this object, or with the thread that started it. Only slack_port() and the
// paths are thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/admin_client.h"
#include "node/demo/harness/peer_links.h"
#include "node/demo/interpreter/peer_status.h"
#include "node/demo/language/people.h"
#include "node/net/http_client.h"
#include "node/process/child_process.h"

namespace node::cli {

struct PeerTimeouts {
  std::chrono::seconds start{10};  // Allows for a slow disk and a sanitizer.
  std::chrono::seconds stop{5};    // Above the server's grace period.
  std::chrono::seconds answer{3};  // Slack's own timeout.
};

class LocalPeer {
 public:
  LocalPeer(int number, std::filesystem::path folder, PeerTimeouts timeouts)
      : number_(number), folder_(std::move(folder)), timeouts_(timeouts) {}

  [[nodiscard]] int number() const { return number_; }
  [[nodiscard]] std::string name() const { return folder_.filename(); }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] std::string file(const std::string& name) const { return folder_ / name; }
  [[nodiscard]] std::string config() const { return file("config.json"); }
  [[nodiscard]] std::filesystem::path store() const { return folder_ / "store"; }

  [[nodiscard]] std::uint16_t slack_port() const { return slack_port_; }
  [[nodiscard]] std::uint16_t admin_port() const { return ports_[1]; }
  [[nodiscard]] std::uint16_t peers_port() const { return ports_[2]; }
  // REQUIRES that the peer serves the status page.
  [[nodiscard]] std::uint16_t status_port() const { return ports_.at(3); }
  // These two leave config.json as it is. listen_settings() returns the keys for it.
  [[nodiscard]] crdt::Result<void> take_free_ports(bool serves_status_page);
  void take_ports_of(const LocalPeer& gone);
  [[nodiscard]] nlohmann::json listen_settings() const;

  // Applies a JSON merge patch to config.json. A running peer reloads the keys that it can.
  [[nodiscard]] crdt::Result<void> merge_settings(const nlohmann::json& patch) const;

  // Returns when the peer listens. Fails if it runs already.
  [[nodiscard]] crdt::Result<void> start();
  // Kills the peer if it runs, and starts it.
  [[nodiscard]] crdt::Result<void> restart();
  // Sends SIGTERM, which also ends a drain that an earlier one began, and SIGKILL after the
  // timeout. Returns whether the peer exited with 0.
  bool stop();
  // These two do nothing unless the peer runs. kill() sends SIGKILL and waits.
  void kill();
  void signal(int number);
  [[nodiscard]] bool running() { return process_ && process_->running(); }

  // These three REQUIRE that the peer was started. See ChildProcess::exit_code().
  [[nodiscard]] pid_t pid() const { return process_.value().pid(); }
  [[nodiscard]] int exit_code() const { return process_.value().exit_code(); }
  [[nodiscard]] AdminClient& admin() { return admin_.value(); }

  // Sends a request to the Slack listener over a persistent connection.
  [[nodiscard]] crdt::Result<HttpAnswer> send(const HttpCall& call);
  [[nodiscard]] crdt::Result<PeerStatus> status();
  [[nodiscard]] crdt::Result<std::string> status_text();  // The raw JSON.

  std::string binary;  // The `muster` program for the next start.
  // A command such as `env NAME=VALUE` for the next start. It must exec its further arguments.
  std::vector<std::string> launcher;
  // If set, they are told of each start, and a peer whose port is taken starts on new ports.
  PeerLinks* links = nullptr;

 private:
  int number_;
  std::filesystem::path folder_;
  PeerTimeouts timeouts_;
  std::vector<std::uint16_t> ports_;  // For Slack, admin, peers and perhaps the status page.
  std::atomic<std::uint16_t> slack_port_ = 0;
  std::optional<ChildProcess> process_;
  std::optional<HttpClient> slack_;
  std::optional<AdminClient> admin_;
};

}  // namespace node::cli
