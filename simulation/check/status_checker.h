// Beliefs: what nodes tell their operators of themselves and of the others, held against how it is.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/cluster/cluster.h"

namespace simulation {

// The first thing that is wrong in `status`, a node's answer to GET /status, where all the nodes
// called `names` are alive, linked with each other and caught up, and this one is ready, unless an
// operator drained it; nothing where all is right. Two may have one name: where an operator removed
// the first, and only a lost disk had heard of it.
[[nodiscard]] std::optional<std::string> find_status_error(std::string_view status,
                                                           const std::set<std::string>& names);

class StatusChecker {
 public:
  // `pass` lets so much time go by; false where the run is over.
  StatusChecker(Cluster& cluster, std::function<bool(Duration time)> pass)
      : cluster_(cluster), pass_(std::move(pass)) {}

  // What one of these nodes still believes wrongly after that time; nothing where all are right.
  [[nodiscard]] std::optional<std::string> error_after(Duration time,
                                                       const std::vector<NodeIndex>& nodes);
  // Somebody who was `removed`, runs, and after that time still has people sent to it.
  using Removed = std::function<bool(NodeIndex node)>;
  [[nodiscard]] std::optional<std::string> removed_but_ready_after(Duration time,
                                                                   const Removed& removed);

  // Its status when it was last asked; empty where it never was.
  [[nodiscard]] const std::string& last_status(NodeIndex node) { return statuses_[node]; }

 private:
  using Probe = std::function<std::optional<std::string>()>;
  [[nodiscard]] std::optional<std::string> poll_until_clear(Duration time, const Probe& probe);
  [[nodiscard]] std::string status_of(NodeIndex node);
  [[nodiscard]] bool pass(Duration time);

  Cluster& cluster_;
  std::function<bool(Duration time)> pass_;
  std::map<NodeIndex, std::string> statuses_;
  Duration passed_{};  // Since it was made, as far as it let it.
};

}  // namespace simulation
