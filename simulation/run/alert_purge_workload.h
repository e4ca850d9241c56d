// Purges alerts whenever the plan has an operator purge a channel.
//
// Each time, three alerts fire and get a note. One ends and is purged, one is purged while it
// fires, and one only ends. The requests go to any peer. After healing, the second must still fire,
// and the third must have its text. Once all have ended, no store may have a text of the first two.
#pragma once

#include <deque>
#include <string>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class AlertPurgeWorkload final : public Workload {
 public:
  explicit AlertPurgeWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  struct Case {
    std::string text;  // Its key, its title and its note.
    bool ends = false;
    bool is_to_purge = false;
    std::string id{};        // Empty until a peer has confirmed the alert.
    bool is_purged = false;  // A peer has confirmed that.
  };

  void fire(Case& alert, NodeIndex peer);
  void resolve(const Case& alert, NodeIndex peer);
  void purge(Case& alert, NodeIndex peer);
  void check_kept(const Case& alert, const HealedCluster& healed);
  void check_gone(const HealedCluster& healed);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "alert purges"};
  std::deque<Case> alerts_;
};

}  // namespace simulation
