#include "simulation/operators/step_tracker.h"

#include <utility>

#include "simulation/nemesis/nemesis.h"

namespace simulation {
namespace {

constexpr Duration kPauseMin = 1s;  // Before an operator tries another peer.
constexpr Duration kPauseMax = 4s;
constexpr Duration kExpeditedPause = 300ms;  // After healing.

}  // namespace

StepTracker::StepTracker(const Plan& plan, Cluster& cluster, Scheduler& scheduler,
                         Coverage& coverage, std::function<void(std::size_t step)> attempt)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      attempt_(std::move(attempt)),
      random_(plan.options.seed, "operators"),
      states_(plan.operator_steps.size()) {}

void StepTracker::schedule() {
  for (std::size_t i = 0; i < plan_.operator_steps.size(); ++i) {
    ++open_;
    scheduler_.at(plan_.operator_steps[i].at, [this, i] { attempt_(i); });
  }
}

void StepTracker::done(std::size_t step) {
  if (!std::exchange(states_[step].done, true)) --open_;
}

void StepTracker::retry(std::size_t step, const std::string& why) {
  State& state = states_[step];
  state.last_error = why;
  coverage_.reach(CoveragePoint::kOperatorStepRetried);
  ++state.tries;
  const Duration pause = expedited_ ? kExpeditedPause : random_.between(kPauseMin, kPauseMax);
  scheduler_.after(pause, [this, step] {
    if (!states_[step].done) attempt_(step);
  });
}

void StepTracker::repeat(std::size_t step) {
  ++open_;
  states_[step] = {.repeated = true};
  scheduler_.after(kExpeditedPause, [this, step] { attempt_(step); });
}

// Operators, like load balancers, contact only serving peers.
NodeIndex StepTracker::peer_for(std::size_t step) const {
  const std::vector<NodeIndex>& peers = plan_.operator_steps[step].peers;
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const NodeIndex peer = peers[(states_[step].tries + i) % peers.size()];
    if (cluster_.placement().role(peer) == MachineRole::kServing) return peer;
  }
  return cluster_.placement().route(peers.front());
}

NodeIndex StepTracker::machine_of(std::size_t step) const {
  return static_cast<NodeIndex>(plan_.operator_steps[step].subject.front() - 'a');
}

RandomStream StepTracker::random_for(std::size_t step, const char* purpose) const {
  return {plan_.options.seed, purpose, step << 16 | states_[step].tries};
}

bool StepTracker::fully_propagated() const {
  return expedited_ && scheduler_.now() > *expedited_ + Nemesis::kRecoveryTime;
}

std::string StepTracker::unfinished_steps() const {
  std::string text;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    if (states_[i].done) continue;
    text += (text.empty() ? "" : "; ") + description_of(plan_.operator_steps[i]) + ": " +
            states_[i].last_error;
  }
  return text;
}

}  // namespace simulation
