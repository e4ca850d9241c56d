// What the performers of operator steps share.
#pragma once

#include <functional>
#include <string>

#include "simulation/check/operator_checker.h"
#include "simulation/cluster/cluster.h"
#include "simulation/operators/admin_client.h"
#include "simulation/operators/step_tracker.h"
#include "simulation/plan/plan.h"

namespace simulation {

// Notifications for the rest of the run.
struct OperatorHooks {
  // The machine's disk is about to be lost, and may hold unreplicated data.
  std::function<void(NodeIndex machine)> on_loss;
  std::function<void(NodeIndex joiner, NodeIndex sponsor)> on_join_step;
  std::function<void(const std::string& channel)> on_forget;
  // Two nodes have or had this task-number suffix.
  std::function<void(char suffix)> on_shared_suffix;
};

struct StepContext {
  const Plan& plan;
  Cluster& cluster;
  Scheduler& scheduler;
  Coverage& coverage;
  OperatorChecker& checker;
  AdminClient& admin;
  StepTracker& steps;
  OperatorHooks hooks;
};

}  // namespace simulation
