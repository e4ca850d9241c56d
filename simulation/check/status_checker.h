// Checks that each node's GET /status describes the node and its peers correctly.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/cluster/machine.h"
#include "simulation/plan/options.h"

namespace simulation {

// Returns the first error in `status`, a node's answer to GET /status, if there is one. All nodes
// in `names` must be alive, linked with each other and caught up. The node itself must be ready,
// unless an operator drained it. If `may_suspect`, a peer may also be under suspicion.
//
// Two peers may have the same name: an operator removed the first, and the only disk that recorded
// the removal was lost.
[[nodiscard]] std::optional<std::string> find_status_error(std::string_view status,
                                                           const std::set<std::string>& names,
                                                           bool may_suspect = false);

class StatusChecker {
 public:
  // `pass` runs the cluster for some time. It returns false if the run has ended.
  StatusChecker(Machines& machines, const Options& options, std::function<bool(Duration time)> pass)
      : machines_(machines), options_(options), pass_(std::move(pass)) {}

  // Polls `nodes` until their statuses are correct. Returns the error that remains after `time`.
  [[nodiscard]] std::optional<std::string> error_after(Duration time,
                                                       const std::vector<NodeIndex>& nodes);
  // Names a removed node that is running and still reports itself ready after `time`.
  using Removed = std::function<bool(NodeIndex node)>;
  [[nodiscard]] std::optional<std::string> removed_but_ready_after(Duration time,
                                                                   const Removed& removed);

  // Returns the status that `node` reported last, or "" if it was never asked.
  [[nodiscard]] const std::string& last_status(NodeIndex node) { return statuses_[node]; }

 private:
  using Probe = std::function<std::optional<std::string>()>;
  [[nodiscard]] std::optional<std::string> poll_until_clear(Duration time, const Probe& probe);
  [[nodiscard]] std::string status_of(NodeIndex node);
  [[nodiscard]] bool pass(Duration time);

  Machines& machines_;
  const Options& options_;
  std::function<bool(Duration time)> pass_;
  std::map<NodeIndex, std::string> statuses_;
  Duration passed_{};  // The total time for which this object has run the cluster.
};

}  // namespace simulation
