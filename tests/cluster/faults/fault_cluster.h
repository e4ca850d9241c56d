// Real `muster serve` processes on this machine, and the faults that can be injected into them.
//
// Peers are numbered from 1. Each has a folder (config.json, identity.key, store/, log, output) and
// reaches the others through node/demo/harness/relay.h. Callers must not inject a fault for which
// missing_support() returns a reason.
//
// The last peer's store is on a small tmpfs. If none can be mounted, a full disk is simulated with
// an unsatisfiable disk reserve, which needs a restart. Even-numbered peers run under libfaketime
// with an initial offset of zero, so that their clocks can be stepped. They also use another
// allocator. The other peers run as shipped.
//
// problem() returns the first failure that no injected fault explains.
//
// Use it from one thread, which owns the mount and is the parent of the processes. slack_port() is
// thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/harness/peer_status.h"
#include "node/demo/harness/relay.h"
#include "node/process/child_process.h"
#include "tests/support/process.h"

namespace tests {

enum class FaultKind { kCut, kOneWay, kSlow, kLossy, kKill, kStop, kDiskFull, kIoError, kClock };

// Returns why this machine cannot inject the fault, such as "no strace", or "" if it can.
[[nodiscard]] std::string missing_support(FaultKind kind);

class FaultCluster {
 public:
  static constexpr std::chrono::seconds kPatience{60};        // Enough for a busy machine.
  static constexpr std::chrono::seconds kAnswerWithin{3};     // Slack's timeout.
  static constexpr std::uint64_t kSmallDiskBytes = 96 << 20;  // Several times the store of one run.

  // Starts all peers and waits until they have converged.
  FaultCluster(int peers, std::uint64_t seed);
  ~FaultCluster();

  FaultCluster(const FaultCluster&) = delete;
  FaultCluster& operator=(const FaultCluster&) = delete;

  [[nodiscard]] const std::string& problem() const { return problem_; }
  [[nodiscard]] int size() const { return static_cast<int>(peers_.size()); }
  [[nodiscard]] int small_disk_peer() const { return size(); }
  [[nodiscard]] const std::string& signing_secret() const { return signing_secret_; }
  [[nodiscard]] std::uint16_t slack_port(int peer) const { return at(peer).slack_port; }
  [[nodiscard]] std::uint64_t resets_drawn() const { return relay_.resets_drawn(); }

  // The first method affects one direction of a link. cut() and join() affect both.
  void set_passage(int from, int to, const node::cli::LaneFaults& passage);
  void cut(int a, int b);
  void join(int a, int b);

  void kill(int peer);
  void start(int peer);  // Does nothing if the peer is running.
  void stop(int peer);
  void resume(int peer);
  void fill_disk(int peer);
  void free_disk(int peer);
  void break_syncs(int peer);  // Every fdatasync of the peer fails with EIO until restore_syncs().
  void restore_syncs(int peer);
  void step_clock(int peer, std::chrono::seconds ahead);  // Does nothing for an odd-numbered peer.

  // Ends every fault and starts the peers that are not running.
  void heal_all();

  [[nodiscard]] crdt::Result<node::cli::PeerStatus> status(int peer) const;

  // Waits until all peers have the same state hash and returns it. Fails after kPatience.
  [[nodiscard]] crdt::Result<std::string> settle();

  // Keeps the folder and its stores for debugging, and returns text that names it.
  std::string keep();

 private:
  struct Peer {
    std::filesystem::path folder;
    std::string key;  // The public key, in hex.
    std::atomic<std::uint16_t> slack_port{0};
    std::uint16_t admin_port = 0;
    std::uint16_t peers_port = 0;
    // The relay's port for each other peer, indexed from 0. The peer's own entry is 0.
    std::vector<std::uint16_t> lanes;
    // The faults towards each other peer, indexed like `lanes`.
    std::vector<node::cli::LaneFaults> passages;
    std::vector<bool> cut;  // Whether the link to each other peer is cut, indexed like `lanes`.
    std::optional<node::ChildProcess> process;
    std::optional<node::ChildProcess> tracer;  // The strace process that fails its syncs.
    bool mounted = false;
    bool disk_full = false;
  };

  [[nodiscard]] Peer& at(int peer) { return peers_[static_cast<std::size_t>(peer - 1)]; }
  [[nodiscard]] const Peer& at(int peer) const {
    return peers_[static_cast<std::size_t>(peer - 1)];
  }

  [[nodiscard]] crdt::Result<void> lay_out(std::uint64_t seed);
  [[nodiscard]] crdt::Result<void> take_ports(int peer);
  [[nodiscard]] crdt::Result<void> write_config(int peer) const;
  [[nodiscard]] crdt::Result<void> launch(int peer);
  [[nodiscard]] std::vector<std::string> command_of(int peer, int ready_fd) const;
  [[nodiscard]] bool has_faked_clock(int peer) const;
  void mount_small_disk();
  void set_lanes(int a, int b);
  void record_problem(const std::string& what);

  std::string problem_;
  TemporaryFolder folder_;
  std::string signing_secret_;
  node::cli::Relay relay_;
  std::deque<Peer> peers_;  // Declared after the relay, so that the processes end first.
};

}  // namespace tests
