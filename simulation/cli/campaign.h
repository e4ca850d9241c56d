// Runs many seeds on several worker processes.
//
// A lane is one worker, or two workers that run the same plan in turn and must agree on every step.
// Each seed goes to the next free lane. Results are reported in the order of completion.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "simulation/cli/worker.h"
#include "simulation/run/run.h"

namespace simulation {

struct CampaignOptions {
  std::string program;  // The path of muster-sim, for the workers.
  WorkerRequest first;  // Has the first seed. The others are consecutive.
  std::uint64_t seeds = 1;
  std::optional<std::chrono::seconds> wall_clock;  // If set, replaces `seeds`.
  std::size_t jobs = 1;
  bool twice = false;
  std::string second;             // With `twice`: another build of the program, for the second run.
  bool keep_going = false;        // Continue after a failure.
  std::function<bool()> stopped;  // If set, it is polled. Returning true ends the campaign early.
};

struct Totals {
  std::uint64_t seeds = 0;
  std::uint64_t failed = 0;
  std::uint64_t unknown = 0;  // Failed runs that could not be performed. One ends the campaign.
  std::uint64_t faults = 0;
  std::uint64_t commands = 0;
  Duration node_time{};  // Virtual time, summed over all nodes.
  Duration cpu{};
  Coverage coverage;
};

// Called after each seed, also after a failed CHECK or a difference between two runs.
using OnReport = std::function<void(const Report& report, const Totals& totals)>;

[[nodiscard]] Totals run_campaign(const CampaignOptions& options, const OnReport& on_report);

// Converts a worker's answer to a report. The death of the worker becomes a failure.
[[nodiscard]] Report report_of(const WorkerRequest& request,
                               const crdt::Result<std::string>& answer);

class WorkerProcess;
[[nodiscard]] Report run_in(WorkerProcess& worker, const WorkerRequest& request);

}  // namespace simulation
