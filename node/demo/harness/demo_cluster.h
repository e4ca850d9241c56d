// A small cluster of real peer processes on loopback, whose links can be cut.
//
// Each peer is an ordinary `muster serve` with its own folder and three ports. Peers reach each
// other through the lanes of a relay (node/demo/harness/relay.h).
//
// Peers are numbered from 1. The cluster remains usable after an error. The destructor ends every
// process. Not thread-safe.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "gossip/crypto/noise_keys.h"
#include "node/cli/common/admin_client.h"
#include "node/demo/harness/peer_status.h"
#include "node/demo/harness/relay.h"
#include "node/net/http_client.h"
#include "node/process/child_process.h"

namespace node::cli {

// Returns the name that messages use for a peer.
[[nodiscard]] inline std::string name_of(int peer) { return "peer " + std::to_string(peer); }

class DemoCluster {
 public:
  // Allows for a slow disk and a sanitizer.
  static constexpr std::chrono::seconds kReadyWithin{10};
  static constexpr std::chrono::seconds kStopWithin{5};    // Above the server's grace period.
  static constexpr std::chrono::seconds kAnswerWithin{3};  // Slack's own timeout.
  // Allows several redials on a busy machine.
  static constexpr std::chrono::seconds kSettleWithin{30};

  struct Options {
    std::filesystem::path folder;    // Created if it is missing, and otherwise reused.
    std::filesystem::path binary{};  // The `muster` program.
    int peers = 3;
    std::chrono::milliseconds drain{0};  // The peers' drain_ms. Needed only with a load balancer.
    std::string slack_api_url;  // The peers call it with `bot_token`. Empty disables Slack calls.
    std::string bot_token;
    bool relayed = true;  // If false, peers dial each other directly and links cannot be cut.
    bool serves_status_page = false;
  };

  // Creates the peers' folders but starts no process.
  [[nodiscard]] static crdt::Result<std::unique_ptr<DemoCluster>> create(const Options& options);

  [[nodiscard]] int size() const { return static_cast<int>(peers_.size()); }
  [[nodiscard]] const std::string& signing_secret() const { return signing_secret_; }
  [[nodiscard]] std::filesystem::path folder_of(int peer) const;
  [[nodiscard]] std::uint16_t slack_port(int peer) const { return at(peer).slack_port; }
  [[nodiscard]] std::uint16_t admin_port(int peer) const { return at(peer).admin_port; }
  [[nodiscard]] std::uint16_t status_port(int peer) const { return at(peer).status_port; }
  // REQUIRES a running peer.
  [[nodiscard]] AdminClient& admin(int peer) { return *at(peer).admin; }
  [[nodiscard]] pid_t pid_of(int peer) const;  // REQUIRES that the peer was started.

  // Gives the peers a cluster secret and merges `settings` into their configurations. Call it
  // before any peer starts.
  [[nodiscard]] crdt::Result<void> enable_oauth(nlohmann::json settings);
  // Merges `settings` into the configuration of each peer that starts from now on.
  void add_settings(const nlohmann::json& settings) { settings_.merge_patch(settings); }

  // Returns when the peer listens.
  [[nodiscard]] crdt::Result<void> start(int peer);

  // Sends SIGTERM and waits. Returns false if the peer had to be killed.
  bool stop(int peer);
  void stop_all();

  // Sends SIGKILL.
  void kill(int peer);

  [[nodiscard]] bool running(int peer);

  void cut(std::pair<int, int> pair);
  void heal(std::pair<int, int> pair);
  [[nodiscard]] bool is_cut(int a, int b) const;

  // Sends a request to the peer's Slack listener over a persistent connection.
  [[nodiscard]] crdt::Result<HttpAnswer> send(int peer, const HttpCall& call);
  [[nodiscard]] crdt::Result<PeerStatus> status(int peer);
  [[nodiscard]] crdt::Result<std::string> status_text(int peer);  // The raw JSON.

  // settle() waits until every running peer reports exactly the links that are not cut, and the
  // peers in each group have the same state. `pause` sleeps, and returns false to give up early.
  using Pause = std::function<bool(std::chrono::milliseconds)>;
  [[nodiscard]] crdt::Result<void> settle(const Pause& pause,
                                          std::chrono::milliseconds timeout = kSettleWithin);

  // Returns the groups of running peers that reach each other, directly or through other peers.
  [[nodiscard]] std::vector<std::vector<int>> groups();

 private:
  struct Peer {
    std::string name;
    std::filesystem::path folder;
    gossip::PublicKey key;
    std::uint16_t slack_port = 0;
    std::uint16_t admin_port = 0;
    std::uint16_t peers_port = 0;
    std::uint16_t status_port = 0;
    std::vector<std::uint16_t> lanes;  // Indexed by the other peer's number - 1. 0 for this peer.
    std::optional<ChildProcess> process;
    std::optional<HttpClient> slack;
    std::optional<AdminClient> admin;
  };

  explicit DemoCluster(Options options) : options_(std::move(options)) {}

  [[nodiscard]] Peer& at(int peer);
  [[nodiscard]] const Peer& at(int peer) const;
  [[nodiscard]] crdt::Result<void> lay_out();
  [[nodiscard]] crdt::Result<void> take_ports(int peer);
  [[nodiscard]] crdt::Result<void> write_config(int peer) const;
  [[nodiscard]] crdt::Result<void> settled_now();

  Options options_;
  std::string signing_secret_;
  nlohmann::json settings_ = nlohmann::json::object();
  Relay relay_;
  std::set<std::pair<int, int>> cuts_;  // Each pair has the smaller number first.
  std::vector<Peer> peers_;             // Declared after relay_, so that the processes end first.
};

}  // namespace node::cli
