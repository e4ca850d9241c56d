#include "simulation/cli/plan_runner.h"

#include <utility>

#include "simulation/cli/campaign.h"

namespace simulation {

PlanRunner::PlanRunner(const std::string& program, std::size_t at_once, std::string injected_bug)
    : injected_bug_(std::move(injected_bug)) {
  while (workers_.size() < at_once) workers_.push_back(std::make_unique<WorkerProcess>(program));
}

Failures PlanRunner::run(const std::vector<Plan>& plans) {
  std::vector<WorkerRequest> requests;
  for (const Plan& plan : plans) {
    WorkerRequest& request = requests.emplace_back();
    request.options = plan.options;
    request.plan = to_text(plan);
    request.injected_bug = injected_bug_;
    workers_.at(requests.size() - 1)->ask(request);
  }
  Failures failures;
  for (std::size_t i = 0; i < plans.size(); ++i) {
    failures.push_back(report_of(requests[i], workers_[i]->answer()).failure);
  }
  return failures;
}

}  // namespace simulation
