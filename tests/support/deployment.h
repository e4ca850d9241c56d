// Three peer processes on loopback, set up as an operator would: with `muster init`, `invite` and
// `join`. The configuration is the generated one plus the URL of a Slack API server. Each peer can
// run a different binary. Setup failures throw.
//
// Peers are numbered from 0. Only command() and the accessors of ports are thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "node/cli/common/admin_client.h"
#include "node/cli/common/slack_request.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/serve_process.h"
#include "node/demo/prompt/slack.h"
#include "node/os/text_file.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests {

// Returns true once `condition` holds, or false after two minutes, which indicates a hang.
inline bool poll_until(const std::function<bool()>& condition,
                       std::chrono::milliseconds interval = std::chrono::milliseconds(100)) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(interval);
  }
  return true;
}

// Runs a program and returns its output. Throws unless it exits with 0.
inline std::string checked_output(const std::vector<std::string>& command,
                                  std::chrono::seconds timeout = Process::kPatience) {
  Process process(command);
  process.end_input();
  if (process.finish(timeout) != 0) throw std::runtime_error(command[0] + ": " + process.output());
  return process.output();
}

class Deployment {
 public:
  static constexpr std::array<std::size_t, 3> kPeers = {0, 1, 2};
  static constexpr const char* kSigningSecret = "signing-secret-for-tests";
  // The browser of the tests maps this to a peer's port, as a load balancer would.
  static constexpr const char* kPublicUrl = "https://muster.test";

  struct Options {
    std::string api_url;
    std::string bot_token;
    std::string team = "T1";
    std::string binary = muster_binary();
    std::optional<int> drain_ms;  // Replaces the default, to make stop() faster.
    bool oauth = false;           // Calls enable_oauth() for every peer.
    nlohmann::json settings = nlohmann::json::object();  // Merged into every configuration.
  };

  // Returns when all peers listen. They may not be linked yet.
  explicit Deployment(Options options) : options_(std::move(options)) {
    for (const std::size_t peer : kPeers) {
      create(peer);
      configure(peer);
      start(peer);
    }
  }

  void start(std::size_t peer) {
    peers_[peer].process = node::cli::start_serving(binary(peer), config(peer),
                                                    dir(peer) + "/output", Process::kPatience)
                               .value();
  }
  // Sends SIGTERM. Returns true if the peer exits with 0.
  [[nodiscard]] bool stop(std::size_t peer) {
    node::ChildProcess& process = *peers_[peer].process;
    return process.stop(Process::kPatience) && process.ending() == "exit code 0";
  }
  void kill(std::size_t peer) { peers_[peer].process->kill(); }

  // A running peer reloads the settings that it can. Other changes apply at the next start().
  void set_binary(std::size_t peer, const std::string& path) { peers_[peer].binary = path; }
  void set_bot_token(std::size_t peer, const std::string& token) {
    node::replace_file(dir(peer) + "/bot-token", token).value();
  }
  void merge_settings(std::size_t peer, const nlohmann::json& patch) {
    auto settings = nlohmann::json::parse(node::read_text_file(config(peer)).value().text);
    settings.merge_patch(patch);
    node::replace_file(config(peer), settings.dump(2)).value();
  }
  void enable_oauth(std::size_t peer) {
    merge_settings(peer, node::cli::write_oauth_settings(dir(peer), kPublicUrl).value());
  }

  [[nodiscard]] const std::string& binary(std::size_t peer) const { return peers_[peer].binary; }
  [[nodiscard]] std::string config(std::size_t peer) const { return dir(peer) + "/config.json"; }
  [[nodiscard]] std::string dir(std::size_t peer) const { return folder_.path() / name(peer); }
  [[nodiscard]] pid_t pid(std::size_t peer) const { return peers_[peer].process->pid(); }
  [[nodiscard]] std::uint16_t public_port(std::size_t peer) const {
    return peers_[peer].slack_port;
  }
  [[nodiscard]] std::vector<std::uint16_t> public_ports() const {
    return {public_port(0), public_port(1), public_port(2)};
  }

  [[nodiscard]] node::HttpClient public_client(std::size_t peer) const {
    return {"127.0.0.1", peers_[peer].slack_port, Process::kPatience};
  }
  [[nodiscard]] node::cli::AdminClient admin_client(std::size_t peer) const {
    return node::cli::AdminClient::open({.data = dir(peer) + "/store"}).value();
  }

  // Sends `/ir text` to `peer`. Like a load balancer, retries on the next peer until one accepts
  // it. Returns false if none does.
  [[nodiscard]] bool command(std::size_t peer, const std::string& channel,
                             const std::string& text) const {
    const node::cli::SlashCommand slash{.team_id = options_.team,
                                        .channel_id = channel,
                                        .text = text,
                                        .trigger_id = node::cli::fresh_trigger_id()};
    node::HttpCall call = node::cli::signed_call(slash, kSigningSecret);
    call.headers.emplace_back("X-Muster-Balanced", "1");  // Makes a peer decline with 503.
    const auto accepted = [&] {
      const auto answer = public_client(peer++ % kPeers.size()).call(call);
      return answer && answer->status == 200;
    };
    return poll_until(accepted, std::chrono::milliseconds(10));
  }

  // Sends a signed request to `peer` only and returns the response's body. Requires status 200.
  [[nodiscard]] std::string deliver(std::size_t peer, const node::HttpCall& call) const {
    const node::HttpAnswer answer = public_client(peer).call(call).value();
    if (answer.status == 200) return answer.body;
    throw std::runtime_error(call.target + ": " + std::to_string(answer.status) + " " +
                             answer.body);
  }

  // Sends `/ir text` to `peer` only and returns the reply as JSON text.
  [[nodiscard]] std::string reply(std::size_t peer, const std::string& channel,
                                  const std::string& text) const {
    const node::cli::SlashCommand slash{.team_id = options_.team,
                                        .channel_id = channel,
                                        .text = text,
                                        .trigger_id = node::cli::fresh_trigger_id()};
    return deliver(peer, node::cli::signed_call(slash, kSigningSecret));
  }

  // Whether the `running` peers are ready, are linked to each other and have the same state hash.
  [[nodiscard]] bool converged(const std::vector<std::size_t>& running = {0, 1, 2}) const {
    std::set<std::string> hashes;
    for (const std::size_t peer : running) {
      const auto status = admin_client(peer).ask("GET", "/status");
      if (!status || status->at("ready") != true) return false;
      std::size_t links = 0;
      for (const auto& other : status->at("peers")) links += other.at("state") == "linked" ? 1 : 0;
      if (links != running.size() - 1) return false;
      hashes.insert(status->at("state_hash").get<std::string>());
    }
    return hashes.size() == 1;
  }

  // The end of each peer's log, for failure messages.
  [[nodiscard]] std::string logs() const {
    std::vector<std::string> tail = {"/usr/bin/tail", "-n", "20"};
    for (const std::size_t peer : kPeers) tail.push_back(dir(peer) + "/output");
    return checked_output(tail);
  }

 private:
  struct Peer {
    std::string binary;
    std::uint16_t slack_port = 0;
    std::optional<node::ChildProcess> process;
  };

  static std::string name(std::size_t peer) { return {static_cast<char>('a' + peer)}; }

  void create(std::size_t peer) {
    using node::cli::loopback_address;
    const std::string& muster = options_.binary;
    const std::string keys = folder_.path() / "operator";
    std::vector<std::string> words = {muster, "init", "--cluster", "test", "--operator-dir", keys};
    if (peer > 0) {
      const std::string text = checked_output(
          {muster, "invite", "--config", config(0), "--operator-key", keys + "/operator.key"});
      const std::size_t at = text.find("muster-join-");
      words = {muster, "join", text.substr(at, text.find_first_of(" \n", at) - at)};
    }
    const auto ports = node::cli::free_loopback_ports(3).value();
    words.insert(words.end(), {"--name", name(peer), "--dir", dir(peer), "--slack-listen",
                               loopback_address(ports[0]), "--admin-listen",
                               loopback_address(ports[1]), "--listen", loopback_address(ports[2])});
    checked_output(words);
    peers_[peer].binary = muster;
    peers_[peer].slack_port = ports[0];
  }

  void configure(std::size_t peer) {
    if (options_.oauth) enable_oauth(peer);
    nlohmann::json settings = options_.settings;
    settings["slack"]["api_url"] = options_.api_url;
    if (options_.drain_ms) settings["drain_ms"] = *options_.drain_ms;
    merge_settings(peer, settings);
    node::replace_file(dir(peer) + "/signing-secret", kSigningSecret).value();
    set_bot_token(peer, options_.bot_token);
  }

  const Options options_;
  TemporaryFolder folder_;
  std::array<Peer, kPeers.size()> peers_;
};

// Waits for `condition`. If it never holds, throws with `what` and the peers' logs.
inline void await(const Deployment& cluster, const std::string& what,
                  const std::function<bool()>& condition) {
  if (poll_until(condition, std::chrono::milliseconds(20))) return;
  throw std::runtime_error("timed out waiting for " + what + "\n" + cluster.logs());
}

inline void await_convergence(const Deployment& cluster,
                              const std::vector<std::size_t>& running = {0, 1, 2}) {
  await(cluster, "convergence", [&] { return cluster.converged(running); });
}

}  // namespace tests
