#include "slack/workspace/selftest/driver.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/test_answers.h"

namespace slack::selftest {

Driver::Driver(FeatureContext& context, Run run, Script script, bool only_cleans_up)
    : trial_{context, std::move(run)}, only_cleans_up_(only_cleans_up) {
  for (Section& section : script) std::ranges::move(section.steps, std::back_inserter(steps_));
  const std::string& user = trial_.run.plan.user;
  trial_.facts = trial_.run.notes;
  trial_.facts[kPersonFact] = user;
  if (PersonId(user).is_slack_user()) trial_.facts[kSlackUserFact] = user;
}

bool Driver::advance() {
  while (!is_busy_ || trial_.awaited) {
    if (auto stored = find_run(trial_.context, id())) trial_.run = *std::move(stored);
    only_cleans_up_ |= trial_.run.stopped_at().has_value() || trial_.run.has_ended();
    if (auto awaited = std::exchange(trial_.awaited, {})) {
      if (only_cleans_up_ && !steps_[next_ - 1].cleans_up) {
        is_busy_ = false;
      } else if (!awaited()) {
        trial_.awaited = std::move(awaited);
        return true;
      }
    } else if (next_ < steps_.size()) {
      begin(steps_[next_++]);
    } else {
      oncall::forget_test_answer(trial_.context, trial_.run.plan.user);
      return !store_note(trial_.context, id(), kEndNote, only_cleans_up_ ? "stopped" : "finished");
    }
  }
  return true;
}

void Driver::begin(const Step& step) {
  if (trial_.run.results.contains(step.name) || (only_cleans_up_ && !step.cleans_up)) return;
  if (only_cleans_up_ && crdt::injected(crdt::Bug::kSelftestOnlyStops)) return;
  is_busy_ = true;
  const Finish finish = [this, &step](const StepResult& result) {
    store_result(trial_.context, id(), step.name, result);
    is_busy_ = false;
  };
  const auto lacking = std::ranges::find_if(
      step.needs, [&](const std::string& fact) { return trial_.fact(fact).empty(); });
  lacking == step.needs.end() ? step.run(trial_, finish) : finish(skipped_for_lack_of(*lacking));
}

}  // namespace slack::selftest
