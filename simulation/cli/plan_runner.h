// Runs the shrinker's candidate plans in parallel, each in a worker process.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "simulation/cli/worker_process.h"
#include "simulation/report/shrink.h"

namespace simulation {

class PlanRunner {
 public:
  // The workers run `program`, with `injected_bug` enabled unless it is empty.
  PlanRunner(const std::string& program, std::size_t at_once, std::string injected_bug);

  // REQUIRES at most `at_once` plans.
  [[nodiscard]] Failures run(const std::vector<Plan>& plans);

 private:
  std::vector<std::unique_ptr<WorkerProcess>> workers_;
  std::string injected_bug_;
};

}  // namespace simulation
