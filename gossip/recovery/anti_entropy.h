// Schedules the periodic anti-entropy check (gossip/sync/anti_entropy_checker.h) and requests what
// differs. It also paces the background scrub, because the check reads the store through the scrub.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/local_node.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/output.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/recovery/repairer.h"
#include "gossip/send/push_sender.h"
#include "gossip/sync/anti_entropy_checker.h"

namespace gossip {

class AntiEntropy {
 public:
  // Rows per scrub step. Reading them delays requests by a few milliseconds.
  static constexpr std::size_t kScrubRowsMax = 256;
  // Pause after either side was busy, usually with its first scrub.
  static constexpr std::chrono::minutes kRetryAfter{1};

  AntiEntropy(const LocalNode& self, crdt::Repository& repository, LinkTable& links,
              const PeerTable& peers, PushSender& pushes, const ForkDetector& forks,
              Repairer& repairer, Output& output)
      : self_(self),
        repository_(repository),
        links_(links),
        peers_(peers),
        pushes_(pushes),
        forks_(forks),
        repairer_(repairer),
        output_(output),
        checker_(repository, repository.scrub()) {}

  // Runs a scrub step and starts a round of checks, if they are due.
  void tick(crdt::Instant now);
  [[nodiscard]] LinkResult on_message(crdt::Instant now, Link& link, const Compare& compare);
  void on_closed(crdt::Instant now, LinkId link);

  // Call this after `fragment` was merged. If it shows different contents under an equal version
  // vector, writes the union of both. Returns whether it wrote.
  bool merge_diverged(const Link& link, const std::string& key, const crdt::Fragment& fragment);
  [[nodiscard]] bool awaits(const Link& link, const std::string& key) const {
    return requested_.get(link.id).contains(key);
  }
  void on_answered(const Link& link, const std::string& key) { requested_[link.id].erase(key); }
  void cancel_requests(LinkId link) { requested_.erase(link); }

  // Returns true once if the stores differed too much to list. The caller must rescan all peers.
  [[nodiscard]] bool take_rescan_needed() { return !checker_.take_rescans().empty(); }
  // Queues the check's messages and updates the schedules.
  void end_batch(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  [[nodiscard]] const AntiEntropyChecker& checker() const { return checker_; }
  // Excludes the names of the items that differ.
  [[nodiscard]] std::uint64_t bytes_sent() const { return bytes_sent_; }
  [[nodiscard]] std::uint64_t documents_united() const { return documents_united_; }

 private:
  void scrub(crdt::Instant now);
  void request_differences(Link& link, const Compare& names);

  const LocalNode& self_;
  crdt::Repository& repository_;
  LinkTable& links_;
  const PeerTable& peers_;
  PushSender& pushes_;
  const ForkDetector& forks_;
  Repairer& repairer_;
  Output& output_;
  AntiEntropyChecker checker_;
  std::optional<crdt::Instant> scrub_at_;
  std::optional<crdt::Instant> check_at_;  // Absent until the first scrub has finished.
  PerLink<std::set<std::string>> requested_;
  // The earliest time at which each peer may cause another read of the whole store.
  StateMap<PublicKey, crdt::Instant> full_read_at_;
  std::uint64_t bytes_sent_ = 0;
  std::uint64_t documents_united_ = 0;
};

}  // namespace gossip
