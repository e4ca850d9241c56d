#include "simulation/plan/personas.h"

#include <gtest/gtest.h>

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

TEST(PersonaPlan, NamesWhatIsWrongWithAStep) {
  const auto error = [](const std::string& step) {
    return parse_plan("options personas=1\n0:01.000000 persona " + step).error().message;
  };
  EXPECT_EQ(error("sing user=UP1"), "line 2: there is no persona step called \"sing\"");
  EXPECT_EQ(error("pause user=UP1 to=z"), "line 2: to=z is not a node");
  EXPECT_EQ(error("remove user=UP1 to=a"), "line 2: emoji= is missing");
  EXPECT_TRUE(error("status user=UP2").starts_with("line 2: user=UP2 is unknown"));
}

}  // namespace
