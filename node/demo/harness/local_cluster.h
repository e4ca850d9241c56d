// A cluster of real peer processes on loopback, for the demo, the benchmarks and the tests.
//
//   LocalCluster cluster = LocalCluster::create({.binary = muster, .relayed = true}).value();
//   cluster.start_all().value();
//   cluster[1].kill();
//   cluster.links().cut(2, 3);
//   cluster.settle().value();
//
// Peers are numbered from 1, and a reference to one stays valid. A const cluster has a fixed set of
// peers, which can still be used and changed. The cluster remains usable after an error. The
// destructor ends every process. Not thread-safe.
#pragma once

#include <chrono>
#include <deque>
#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/harness/local_peer.h"
#include "node/demo/harness/peer_links.h"
#include "node/demo/harness/poll_until.h"

namespace node::cli {

class LocalCluster {
 public:
  // Allows several redials on a busy machine.
  static constexpr std::chrono::seconds kSettleWithin{30};

  enum MembershipKind {
    kListed,   // A static cluster of peer-1, peer-2 and so on. Each logs to its file "log".
    kInvited,  // `muster init` sets up the peer a. The peers b, c and so on must join it.
    kCustom,   // The caller writes the folders of peer-1, peer-2 and so on.
  };

  struct Options {
    // Created if it is missing. Listed peers resume from it. Empty selects a temporary folder.
    std::filesystem::path folder;
    std::string binary;  // The `muster` program.
    int peers = 3;
    MembershipKind membership = kListed;
    bool numbers_names = false;  // Invited peers are also named peer-1 and so on.
    bool relayed = false;        // Enables links().
    crdt::Rng::Seed seed{};      // For the random faults of links.
    bool serves_status_page = false;
    std::string signing_secret;  // If empty, one is drawn and kept in the folder.
    std::string slack_api_url;   // The peers call it with `bot_token`. Empty disables Slack calls.
    std::string bot_token;
    nlohmann::json settings = nlohmann::json::object();  // Merged into each configuration.
    std::vector<std::string> init_arguments;             // Further arguments of `muster init`.
    PeerTimeouts timeouts;
  };

  // Starts no peer.
  [[nodiscard]] static crdt::Result<LocalCluster> create(Options options);
  LocalCluster(LocalCluster&&) = default;
  ~LocalCluster();

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] const std::string& signing_secret() const { return options_.signing_secret; }
  [[nodiscard]] const std::filesystem::path& folder() const { return options_.folder; }
  // The destructor deletes a temporary folder, unless keep_folder() was called.
  [[nodiscard]] bool deletes_folder() const { return deletes_folder_; }
  void keep_folder() { deletes_folder_ = false; }

  [[nodiscard]] int size() const { return static_cast<int>(peers_->size()); }
  [[nodiscard]] LocalPeer& operator[](int number) const;
  [[nodiscard]] auto begin() const { return peers_->begin(); }
  [[nodiscard]] auto end() const { return peers_->end(); }
  [[nodiscard]] std::vector<std::uint16_t> slack_ports() const;
  [[nodiscard]] std::vector<pid_t> processes() const;  // REQUIRES that all peers were started.
  [[nodiscard]] PeerLinks& links() const;

  // Adds a peer with ports but no files, and returns its number. See membership.h for joining.
  [[nodiscard]] crdt::Result<int> add(const std::string& name);

  // Applies a JSON merge patch to every configuration, and to those of peers that join later.
  [[nodiscard]] crdt::Result<void> merge_settings(const nlohmann::json& patch);

  // Starts the peers in order. An invited peer without a configuration joins first.
  [[nodiscard]] crdt::Result<void> start_all() const;
  void stop_all() const;

  // Succeeds if every running peer is linked to exactly those running peers from which it is not
  // cut, and has the same state as they. Otherwise, the Error names the first obstacle.
  [[nodiscard]] crdt::Result<void> settled() const;
  // Waits for settled().
  [[nodiscard]] crdt::Result<void> settle(std::chrono::milliseconds timeout = kSettleWithin) const;

 private:
  explicit LocalCluster(Options options) : options_(std::move(options)) {}

  [[nodiscard]] crdt::Result<void> prepare_folder();

  Options options_;
  bool deletes_folder_ = false;
  std::unique_ptr<PeerLinks> links_;
  std::unique_ptr<std::deque<LocalPeer>> peers_ = std::make_unique<std::deque<LocalPeer>>();
};

}  // namespace node::cli
