// A cluster of real peer processes on loopback, for benchmarks.
//
// Each peer has its own folder and store, laid out as by `muster init` and `muster join`, and uses
// the default configuration. Peers dial each other directly. Events are read from the peers'
// ordinary logs, so observing them adds no load. Log times are wall time in milliseconds.
//
// Peers are numbered from 1. The destructor ends every process. Not thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "gossip/roster/entry.h"
#include "node/cli/common/admin_client.h"
#include "node/process/child_process.h"

namespace node::bench {

class BenchCluster {
 public:
  static constexpr const char* kCluster = "bench";

  // Allows for 100 processes that start on two cores.
  static constexpr std::chrono::seconds kReadyWithin{20};
  static constexpr std::chrono::seconds kAnswerWithin{30};

  // Creates the peers' folders but starts no process. REQUIRES that `folder` exists and is empty.
  [[nodiscard]] static crdt::Result<std::unique_ptr<BenchCluster>> create(
      const std::filesystem::path& folder, const std::filesystem::path& binary, int peers);

  [[nodiscard]] int size() const { return static_cast<int>(peers_.size()); }
  [[nodiscard]] const std::string& name_of(int peer) const { return at(peer).member.name; }
  [[nodiscard]] const std::string& signing_secret() const { return signing_secret_; }
  [[nodiscard]] std::filesystem::path store_of(int peer) const { return at(peer).folder / "store"; }
  [[nodiscard]] std::uint16_t slack_port(int peer) const { return at(peer).slack_port; }
  [[nodiscard]] pid_t pid_of(int peer) const;  // REQUIRES that the peer was started.
  [[nodiscard]] std::vector<pid_t> processes() const;

  // Returns when the peer is listening.
  [[nodiscard]] crdt::Result<void> start(int peer);
  [[nodiscard]] crdt::Result<void> start_all();
  void kill(int peer);  // Sends SIGKILL.

  // REQUIRES that the peer was started.
  [[nodiscard]] cli::AdminClient& admin(int peer);
  [[nodiscard]] crdt::Result<nlohmann::json> status(int peer) {
    return admin(peer).ask("GET", "/status");
  }

  // Waits until every running peer is linked to all other running peers, and no link lags.
  [[nodiscard]] crdt::Result<void> await_links(std::chrono::milliseconds timeout);
  // Waits until `peer` is linked to all other running peers and has the same state as `reference`.
  [[nodiscard]] crdt::Result<void> await_equal(int peer, int reference,
                                               std::chrono::milliseconds timeout);

  // Returns the signed roster entry that removes `peer` permanently.
  [[nodiscard]] crdt::Record removal_of(int peer) const;

  // read_logs() calls this for each line that a peer has logged since the previous call.
  using OnLine =
      std::function<void(int peer, crdt::WallTime logged_at, std::string_view level_and_text)>;
  void read_logs(const OnLine& on_line);

 private:
  struct Peer {
    gossip::Member member;
    std::filesystem::path folder;
    std::uint16_t slack_port = 0;
    std::uintmax_t log_bytes_read = 0;  // Offset in the peer's output file.
    std::optional<ChildProcess> process;
    std::optional<cli::AdminClient> admin;
  };

  explicit BenchCluster(std::filesystem::path binary) : binary_(std::move(binary)) {}

  [[nodiscard]] Peer& at(int peer);
  [[nodiscard]] const Peer& at(int peer) const;
  [[nodiscard]] crdt::Result<void> lay_out(const std::filesystem::path& folder, int peers);

  std::filesystem::path binary_;
  std::string signing_secret_;
  gossip::SigningSeed operator_seed_;
  std::vector<Peer> peers_;
};

}  // namespace node::bench
