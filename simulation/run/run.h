// Runs one plan and checks the result.
//
// Commands and faults last for the plan's length. Then all faults except the permanent ones end.
// The healthy members must converge within kConvergeMax and become idle. Checkers inspect a random
// node periodically, and all nodes at the end.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulation/check/bounds.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/paging/paged_alert.h"
#include "simulation/plan/plan.h"
#include "simulation/run/workload.h"

namespace simulation {

struct RunSettings {
  bool keep_digests = false;              // Keep the digest of every step.
  std::optional<std::uint64_t> describe;  // The index of a step to describe.
  WrapStore wrap;  // If set, nodes use this store on a MemoryDisk instead of the plan's.
  Diagram* diagram = nullptr;  // If set, records the run.
};

struct Report {
  std::uint64_t seed = 0;
  std::optional<Failure> failure;
  std::uint64_t digest = 0;
  std::uint64_t steps = 0;
  std::vector<std::uint64_t> digests;
  std::string description;

  Time length{};  // Includes healing and the quiet period.
  std::uint64_t nodes = 0;
  std::uint64_t commands = 0;
  std::uint64_t answered = 0;
  std::uint64_t unanswered = 0;
  std::uint64_t acknowledged = 0;  // Changes that were reported to a user as stored.
  std::uint64_t faults = 0;
  std::uint64_t events = 0;
  std::uint64_t batches = 0;
  std::uint64_t bytes_sent = 0;
  std::uint64_t queue_max = 0;
  Duration converged_after{};  // The longest wait for convergence after healing.
  Duration cpu{};              // The CPU time of the run. Not part of the digest.
  Coverage coverage;
  std::vector<PagedAlert> alerts;    // Of the paging workload, in the order in which they fired.
  std::vector<std::string> notices;  // The nodes' last log lines, if the run failed.
};

// The workloads run beside the plan's commands and operator actions.
[[nodiscard]] Report run(const Plan& plan, const RunSettings& settings,
                         MakeWorkloads workloads = make_workloads);

}  // namespace simulation
