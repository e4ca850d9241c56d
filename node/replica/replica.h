// The whole peer without its I/O: storage, replication and the Slack features as one deterministic
// state machine. Not thread-safe.
//
// step() takes the time, a transaction and an event, and returns effects. A Replica's memory holds
// only cached data and per-link state, so dropping it loses only its links and its unanswered
// requests. Bad input never throws: it gets an error reply or closes its link, and is logged.
#pragma once

#include <memory>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/transaction.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/core/replica_config.h"
#include "node/replica/request_summary.h"

namespace node {

struct SharedSettings;

class Replica {
 public:
  enum class Mode { kReadWrite, kReadOnly };

  // Loads its state from the store. With kReadWrite, also starts a new epoch in it.
  Replica(const ReplicaConfig& config, const crdt::Rng::Seed& seed, const crdt::Now& now,
          crdt::Transaction& txn, Mode mode);
  ~Replica();

  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;

  [[nodiscard]] Effects step(const crdt::Now& now, crdt::Transaction& txn, const Event& event);

  // Replaces the configuration between two batches. The next batch announces the change to peers.
  // REQUIRES that only settings which can be reloaded differ (node/config/keys.cc).
  void reconfigure(const ReplicaConfig& config);

  // The cluster's settings as of the last batch. The pointer changes whenever they do.
  [[nodiscard]] const std::shared_ptr<const SharedSettings>& shared_settings() const;

  // A new Replica waits briefly for the other peers before it is ready. One that replaces a ready
  // Replica for new settings must not, because all peers get those at the same time.
  [[nodiscard]] bool takes_alerts() const;
  void skip_start_wait();

  // Returns the newest timestamp among the Slack requests accepted since the previous call.
  [[nodiscard]] std::optional<crdt::WallTime> take_slack_time();

  // Whether the cluster has other members, reachable or not. True if that is unknown.
  [[nodiscard]] bool has_other_peers() const;

  // Returns the replies that are held for replication. Their changes are already committed. Call
  // between two batches, before dropping the Replica.
  [[nodiscard]] Effects release_replies();

  // After an exception from step(): the long request that was being continued, if any.
  [[nodiscard]] std::optional<RequestSummary> interrupted_request() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
