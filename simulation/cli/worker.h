// The worker process. Plans run in a child so that a failed CHECK is reported as a failure and does
// not end the campaign.
//
// Each request and each answer is one line of JSON. A request has either a plan's text or the
// options from which to draw one. One with "days" is for simulation/cli/long_runs.h.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>

#include "simulation/plan/plan.h"
#include "simulation/run/run.h"

namespace simulation {

struct WorkerRequest {
  Options options;            // The plan is drawn from these, unless `plan` is set.
  bool exactly = false;       // Disable none of the faults in `options` at random.
  std::string plan;           // The plan's text, or empty.
  bool keep_digests = false;  // Include each step's digest in the answer.
  std::optional<std::uint64_t> describe;
  std::string commit;  // The commit that the worker must be built from. Empty allows any.
  // The name of a bug in simulation/plan/injected_bugs.h, or empty.
  std::string injected_bug;
  std::string html;  // The file for the HTML report, or empty.

  bool personas_by_chance = false;   // The seed decides whether the run has personas.
  bool incidents_by_chance = false;  // The seed decides whether it has the incident workload.
  bool models_by_chance = false;     // The seed decides whether it has read models.
  bool alerts_by_chance = false;     // The seed decides whether it has the alert workload.

  // Consecutive seeds take turns through all workloads.
  bool all_features = false;

  [[nodiscard]] crdt::Result<Plan> make_plan() const;
};

[[nodiscard]] std::string to_json(const WorkerRequest& request);

// Returns this process's user and system time.
[[nodiscard]] Duration cpu_used();

// Answers requests until the input ends. `commit` is this program's. Returns the exit code.
int serve_requests(std::istream& in, std::ostream& out, std::string_view commit);

}  // namespace simulation
