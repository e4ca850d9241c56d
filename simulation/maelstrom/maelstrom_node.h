// One Muster replica that speaks Maelstrom's protocol. It takes lines and the time, and returns
// lines.
//
// Like node::Replica, it runs a gossip::Peer on a crdt::Repository and a node::Store. Maelstrom's
// workloads (service.h) replace Slack, and its messages (streams.h) replace TCP. Each step is one
// transaction, which is committed before any output leaves.
//
// Links are encrypted with keys derived from the public node names. That hides nothing, but Muster
// then needs no unencrypted mode.
//
// An unreadable line causes a notice. A bad request gets one of Maelstrom's error codes. Replies
// and errors are never answered, and peer traffic before init is dropped.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/core/store.h"
#include "simulation/maelstrom/envelope.h"
#include "simulation/maelstrom/service.h"
#include "simulation/maelstrom/streams.h"

namespace simulation::maelstrom {

class MaelstromNode {
 public:
  // Maelstrom starts its nodes concurrently, and stops listening to a node that sends to one that
  // does not exist yet.
  static constexpr std::chrono::milliseconds kDialAfter{1'000};

  // init_ok waits until every node is linked, so that the first write is pushed like all others. A
  // longer wait means a partition, and Maelstrom gives up after 10 s.
  static constexpr std::chrono::milliseconds kInitMax{5'000};

  // See Service for the values of `workload`.
  MaelstromNode(node::Store& store, const crdt::Rng::Seed& seed, std::string workload = {})
      : store_(store), rng_(seed), workload_(std::move(workload)) {}

  MaelstromNode(const MaelstromNode&) = delete;
  MaelstromNode& operator=(const MaelstromNode&) = delete;

  // Handles `lines` and due timers. Returns the lines to write, in order.
  [[nodiscard]] std::vector<std::string> step(crdt::Instant now,
                                              std::span<const std::string> lines);

  // When step() must be called even without input.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Returns the log lines since the last call.
  [[nodiscard]] std::vector<std::string> take_notices() { return std::exchange(notices_, {}); }

 private:
  // The components that exist after init.
  struct Running {
    Running(crdt::Repository& repository, crdt::ReplicaId self, const gossip::Config& config,
            const std::string& name, const crdt::Rng::Seed& seed, std::uint64_t first_stream,
            const std::string& workload)
        : service(repository, self, workload),
          peer(config, name, seed, self, repository),
          streams(name, first_stream) {}

    Service service;
    gossip::Peer peer;
    Streams streams;
  };
  struct PendingInit {
    Envelope request;
    crdt::Instant until;
  };

  void take_line(crdt::Instant now, const std::string& line);
  void start(crdt::Instant now, const Envelope& init);
  void answer(const Envelope& request);
  void answer_init(crdt::Instant now);
  void deliver_to_peer(crdt::Instant now, const std::vector<StreamEvent>& events);
  void gossip(crdt::Instant now);

  node::Store& store_;
  crdt::Rng rng_;
  std::string workload_;
  crdt::Repository repository_;
  std::optional<Running> running_;
  std::optional<crdt::Instant> dial_at_;
  std::optional<PendingInit> init_;  // Set until init is answered.
  std::vector<Envelope> out_;
  std::vector<std::string> notices_;
};

}  // namespace simulation::maelstrom
