#include "simulation/plan/personas.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace {

using namespace simulation;

TEST(PersonaPlan, AddsToSomeSeedsWithoutChangingTheirOtherEvents) {
  std::set<PersonaAction> actions;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const Options plain = draw_options({.seed = seed, .faults = *parse_faults("default")}, false);
    Options options = plain;
    add_personas_by_chance(options);
    if (options == plain) continue;
    Plan plan = draw_plan(options);
    EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
    for (const PersonaStep& step : plan.personas) actions.insert(step.action);
    plan.options = plain;
    plan.personas.clear();
    EXPECT_EQ(plan, draw_plan(plain));
  }
  EXPECT_EQ(actions.size(), all_persona_actions().size());
}

// Returns the steps that `fault` adds to a plan with three users.
std::vector<PersonaStep> steps_aimed_at(const Fault& fault) {
  const Options options{.seed = 1, .personas = 3};
  const auto others = draw_persona_steps(options, {});
  auto steps = draw_persona_steps(options, {fault});
  std::erase_if(steps,
                [&](const PersonaStep& step) { return std::ranges::contains(others, step); });
  return steps;
}

TEST(PersonaPlan, ReusesARemovedPictureDuringAPartition) {
  const auto steps = steps_aimed_at({FaultKind::kPartition, 2min, 20s, {0}});
  ASSERT_EQ(steps.size(), 3U);
  EXPECT_EQ(steps[1].action, PersonaAction::kRemove);
  EXPECT_EQ(steps[2].photo, steps[0].photo);
  EXPECT_GE(steps[2].at, 2min);
  EXPECT_LE(steps[2].at, 2min + 20s);
}

TEST(PersonaPlan, HasEveryUserChangeStatusWhenASlackFaultBegins) {
  std::set<std::string> users;
  for (const PersonaStep& step : steps_aimed_at({FaultKind::kSlackSilent, 1min, 30s, {0}})) {
    EXPECT_EQ(step.action, PersonaAction::kStatus);
    EXPECT_GT(step.at, 1min);
    users.insert(step.user);
  }
  EXPECT_EQ(users.size(), 3U);
}

TEST(PersonaPlan, NamesWhatIsWrongWithAStep) {
  const auto error = [](const std::string& step) {
    return parse_plan("options personas=1\n0:01.000000 persona " + step).error().message;
  };
  EXPECT_EQ(error("sing user=UP1"), "line 2: there is no persona step called \"sing\"");
  EXPECT_EQ(error("pause user=UP1 to=z"), "line 2: to=z must be a node of this run");
  EXPECT_EQ(error("remove user=UP1 to=a"), "line 2: emoji= is missing");
  EXPECT_TRUE(error("status user=UP2").starts_with("line 2: user=UP2 is unknown"));
}

}  // namespace
