// Runs this peer's health checks in the background, and shares what they find.
//
// The checks of the status are cheap. Those of the features read all settings, so they run in
// parts, between which pages are sent, and less often the longer they take.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/replica/admin_endpoint.h"
#include "node/replica/peer_reports.h"

namespace node {

class SelfCheck {
 public:
  SelfCheck(ReplicaCore& core, AdminEndpoint& admin, crdt::Instant began,
            std::function<Status()> status);

  void set_system(const SystemFacts& facts);
  // Checks the status within a second, because something has changed.
  void expedite();
  // Also repeats the checks of the features soon.
  void settings_changed();
  // Call in every batch of a writable replica, before gossip ends it. Returns the next deadline.
  [[nodiscard]] crdt::Instant tick();

  [[nodiscard]] ClusterHealth cluster_health() const;

 private:
  void start_feature_checks();
  void check_now();
  [[nodiscard]] Findings check_links(const Status& status);
  [[nodiscard]] crdt::WallTime cluster_time() const;
  [[nodiscard]] PeerReport own_report() const;

  ReplicaCore& core_;
  AdminEndpoint& admin_;
  std::function<Status()> status_;
  PeerReports reports_{core_};
  SystemFacts system_;
  std::vector<DatedFinding> found_;      // Problems come first.
  std::optional<Findings> of_features_;  // Absent until their checks have run.
  std::optional<crdt::Instant> checked_at_;
  crdt::Instant status_due_;
  crdt::Instant features_due_;
  int feature_parts_ = 0;  // Of the latest run.
  int slowdown_ = 1;       // Multiplies the pauses between checks.
  bool was_available_ = true;
  bool has_status_problem_ = false;
  std::map<std::string, crdt::Instant> unlinked_since_;  // By the names of live peers.
};

}  // namespace node
