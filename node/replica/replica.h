// Replica: the whole node without its I/O. Documents, gossip and Slack composed into one state
// machine: the same inputs give the same outputs, to the byte.
//
// Shape    step(now, transaction, event) -> Effects. Its memory is a cache of the store or dies
//          with a link; whoever drops it loses nothing but links and unanswered requests.
// Errors   bad input is answered, refused or costs a peer its link, with a Notice; it never throws.
// Thread   one.
#pragma once

#include <memory>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/transaction.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/core/replica_config.h"

namespace node {

class Replica {
 public:
  enum class Mode { kReadWrite, kReadOnly };

  // Reads what it needs from the store and opens a new run in it (kReadWrite only).
  Replica(const ReplicaConfig& config, const crdt::Rng::Seed& seed, const crdt::Now& now,
          crdt::Transaction& txn, Mode mode);
  ~Replica();

  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;

  [[nodiscard]] Effects step(const crdt::Now& now, crdt::Transaction& txn, const Event& event);

  // Replaces the configuration between two batches. The next batch announces the change to peers.
  // REQUIRES that only settings which can be reloaded differ (node/config/keys.cc).
  void reconfigure(const ReplicaConfig& config);

  // Returns the newest timestamp among the Slack requests accepted since the previous call.
  [[nodiscard]] std::optional<crdt::WallTime> take_slack_time();

  // Returns the replies that are held for replication. Their changes are already committed. Call
  // between two batches, before dropping the Replica.
  [[nodiscard]] Effects release_replies();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
