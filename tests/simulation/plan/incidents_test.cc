#include "simulation/plan/incidents.h"

#include <gtest/gtest.h>

#include <set>

namespace {

using namespace simulation;

TEST(IncidentPlan, AddsToSomeSeedsWithoutChangingTheirOtherEvents) {
  std::set<std::string_view> drawn;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Options plain = draw_options({.seed = seed, .faults = *parse_faults("default")}, false);
    Options options = plain;
    add_incidents_by_chance(options);
    if (options == plain) continue;
    Plan plan = draw_plan(options);
    EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
    for (const Command& step : plan.incidents) {
      drawn.insert(verb_of_step(step).prefix());
      EXPECT_NE(step.duplicates.at(0).node, step.attempts.at(0).node);
    }
    plan.options = plain;
    plan.incidents.clear();
    EXPECT_EQ(plan, draw_plan(plain));
  }
  for (const IncidentVerb& verb : incident_verbs()) {
    EXPECT_TRUE(drawn.contains(verb.prefix())) << verb.pattern;
  }
}

TEST(IncidentPlan, NamesWhatIsWrongWithAStep) {
  const auto error = [](const std::string& step) {
    return parse_plan("options incidents=1\n0:01.000000 incident " + step).error().message;
  };
  EXPECT_EQ(error("user=U1 channel=CI1 to=a text=/ir"), "line 2: user=U1 is not one of UI1 to UI4");
  EXPECT_EQ(error("user=UI1 channel=CI1 to= text=/ir"), "line 2: to= must name one to four nodes");
  EXPECT_TRUE(error("user=UI1 channel=C1 to=a text=/ir").starts_with("line 2: channel=C1 is"));
}

}  // namespace
