// Advances the retention cutoff and repeats purges. node/state/retention.h states the rules.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "crdt/document/edit.h"
#include "node/replica/core.h"

namespace node {

class Retention {
 public:
  Retention(ReplicaCore& core, crdt::Instant now)
      : core_(core), check_at_(now + core.config.retention.check_interval) {}

  // Sets the newest cutoff that gossip accepts from other peers. REQUIRES a writable replica.
  void limit_cutoff(const crdt::Now& now);
  void tick(const crdt::Now& now);

  [[nodiscard]] crdt::Instant wake_at() const { return check_at_; }
  [[nodiscard]] RetentionStatus status() const;

 private:
  // The longer of this peer's period and the cluster's.
  [[nodiscard]] std::chrono::seconds period() const;
  // Edits and commits one document. Returns false if it is corrupt or the change is refused.
  [[nodiscard]] bool update(const crdt::Now& now, const std::string& key, const crdt::RequestId& id,
                            const std::function<void(crdt::Edit&)>& write);
  void move_cutoff(const crdt::Now& now, crdt::WallTime before, std::chrono::seconds keep);
  void repeat_purges(const crdt::Now& now);
  [[nodiscard]] bool purge(const crdt::Now& now, const std::string& key, crdt::WallTime before);

  ReplicaCore& core_;
  crdt::Instant check_at_;
  gossip::ReplicationCheck replication_check_;
  std::vector<std::string> unconfirmed_;  // Peers that blocked the cutoff at the last check.
  std::vector<std::string> waits_for_;    // Peers that blocked it at the last two checks.
  // By document: the log row at which nothing was left to purge.
  std::map<std::string, std::uint64_t> purged_at_row_;
  std::string last_checked_key_;  // Where repeat_purges() resumes.
};

}  // namespace node
