#include "simulation/plan/models.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "simulation/report/shrink.h"

namespace {

simulation::Options options_with_models(std::uint64_t seed) {
  return simulation::draw_options(
      {.seed = seed, .models = 3, .faults = *simulation::parse_faults("default")}, false);
}

TEST(ModelPlan, LeavesTheOtherEventsAloneAndSurvivesItsText) {
  using namespace simulation;
  std::set<ModelAction> drawn;
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    Plan plan = draw_plan(options_with_models(seed));
    EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
    for (const ModelStep& step : plan.models) drawn.insert(step.action);
    plan.options.models = 0;
    plan.models.clear();
    EXPECT_EQ(plan, draw_plan(plan.options));
  }
  EXPECT_EQ(drawn.size(), kModelActionNames.size());
}

TEST(ModelPlan, ShrinksToTheStepThatAFailureNeeds) {
  using namespace simulation;
  const Plan plan = draw_plan(options_with_models(1));
  const Failure failure{Check::kModelEqualsFold, "", plan.options.length};
  const Shrunk shrunk = shrink(plan, failure, [&](const std::vector<Plan>& plans) {
    Failures failures;
    for (const Plan& one : plans) {
      const bool fails =
          std::ranges::contains(one.models, ModelAction::kReplay, &ModelStep::action);
      failures.push_back(fails ? std::optional(failure) : std::nullopt);
    }
    return failures;
  });
  EXPECT_EQ(events_of(shrunk.plan), 1U);
  EXPECT_LT(shrunk.plan.options.length, 10s);
  EXPECT_EQ(parse_plan(to_text(shrunk.plan)).value(), shrunk.plan);
}

TEST(ModelPlan, NamesWhatIsWrongWithAStep) {
  const auto error = [](const std::string& step, const std::string& options = "models=1") {
    const std::string text = "options " + options + "\n0:01.000000 model " + step;
    return simulation::parse_plan(text).error().message;
  };
  EXPECT_EQ(error("show name=m to=a", "nodes=2"), "line 2: a model step needs the option models=1");
  EXPECT_EQ(error("drop name=m to=a"), "line 2: there is no model step called \"drop\"");
  EXPECT_EQ(error("show name=m to="), "line 2: to= names no node");
  EXPECT_EQ(error("apply name=m to=a text={"), "line 2: text={ is not JSON");
}

}  // namespace
