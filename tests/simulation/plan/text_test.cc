// Plans as people type them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulation/check/bounds.h"
#include "simulation/core/random_stream.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "simulation/plan/plan.h"

namespace simulation {
namespace {

Plan short_drawn_plan(std::uint64_t seed, Duration length) {
  Options options =
      draw_options({.seed = seed, .length = length, .faults = *parse_faults("all")}, false);
  options.incidents = options.models = options.alerts = options.pages = options.personas = 2;
  options.slack_calls = 1;
  options.retention = 0us;
  return draw_plan(options);
}

std::string with_other_spacing(const std::string& plan, RandomStream& random) {
  const auto blank = [&] {
    return std::string(random.pick<std::string>({" ", "  ", "\t", " \t", "\xC2\xA0"}));
  };
  std::string text = random.chance(1, 2) ? "\xEF\xBB\xBF" : "";
  bool in_text = false;
  for (const char c : plan) {
    in_text = c != '\n' && (in_text || text.ends_with("text="));
    if (c == '\n') {
      text += blank();
      text += random.pick<std::string>({"\n", "\r\n", "# why #3\n", "#\r\n \n  #note\n\t"});
    } else {
      text += c == ' ' && !in_text ? blank() : std::string(1, c);
    }
  }
  return text;
}

TEST(PlanText, MeansTheSameWithAnySpacingAndComments) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    RandomStream random(seed, "spacing");
    const std::string text = to_text(short_drawn_plan(seed, 30s));
    const auto read = parse_plan(with_other_spacing(text, random));
    ASSERT_TRUE(read) << seed << ": " << read.error().message;
    EXPECT_EQ(to_text(*read), text) << seed;
  }
}

TEST(PlanText, ReadsEveryFormOfATime) {
  for (const char* text : {"1:05.500000", "1:05.5", "0:01:05.50", "65.5s", "1m5s500ms"}) {
    EXPECT_EQ(parse_time(text), 65'500ms) << text;
  }
  for (const char* text : {"", "5", "-5s", "0:", ":05", "0:05.1234567", "99999999999999999:00"}) {
    EXPECT_EQ(parse_time(text), std::nullopt) << text;
  }
  EXPECT_EQ(parse_options("length_us=0:05").value().length, 5s);
}

TEST(PlanText, KeepsAHashThatIsPartOfACommand) {
  for (const std::string text :
       {"done #3", "duplicate of #ops", "add \"a # b\"", "add a 3\" disk", ""}) {
    const auto plan =
        parse_plan("options\n5s command user=U1 channel=C1 to=a text=/ir " + text + " # why");
    EXPECT_EQ(plan.value().commands.at(0).text, text);
  }
}

TEST(PlanText, RefusesAFaultWithoutEffect) {
  const std::pair<const char*, const char*> cases[] = {
      {"5s fault partition for=5s nodes=a,b,c", "only one side"},
      {"5s fault partition for=5s nodes=", "needs a node"},
      {"5s fault one-way for=5s nodes=a,a", "twice"},
      {"5s fault pause for=0s nodes=a", "above 0"},
      {"30s fault pause for=5s nodes=a", "before the plan's end"},
      {"5s fault bridge for=5s nodes=a salt=0", "cuts nothing"},
      {"5s fault ring for=5s", "at least 4 nodes"},
      {"5s fault all-down for=5s nodes=a", "all nodes"},
      {"5s fault slow-link for=5s nodes=a amount=0", "slows nothing"},
      {"5s fault slow-disk for=5s nodes=a amount=100", "slows nothing"},
      {"5s fault slack-429 for=5s nodes=a", "slack_calls=1"},
      {"5s fault put-back for=9s nodes=a", "goes back"},
      {"5s fault during-join for=5s nodes=c", "joins c"},
      {"5s fault crash for=5s nodes=c", "has not joined"},
      {"5s fault lies for=5s nodes=a", "members=0"},
      {"5s fault broken nodes=a", "only begin with the plan's end"},
      {"30s fault broken nodes=a,b,c", "one node intact"},
      {"5s fault wipe for=5s nodes=a\n1s fault crash for=9s nodes=a", "still down"},
      {"5s paging refuse to=a for=0s", "above 0"},
      {"40s paging hang to=a for=5s", "before the plan's end"}};
  const std::string options = "options nodes=3 members=2 pages=1 slack_calls=0 length_us=30s\n";
  for (const auto& [line, why] : cases) {
    const auto plan = parse_plan(options + line);
    ASSERT_FALSE(plan) << line;
    EXPECT_THAT(plan.error().message,
                testing::AllOf(testing::StartsWith("line 2: "), testing::HasSubstr(why)));
  }
}

TEST(PlanText, TakesAPrintedFaultAsItIs) {
  Plan plan;
  for (const FaultInfo& info : all_faults())
    plan.faults.push_back({info.kind, plan.options.length});
  EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
}

TEST(PlanText, NamesTheLimitOfLatency) {
  for (const char* option : {"delay_min_us=400ms", "delay_mean_us=18446744073709551615"}) {
    EXPECT_THAT(parse_options(option).error().message, testing::EndsWith("below 400000"));
  }
  EXPECT_THAT(parse_options("mesh_max=2 delay_min_us=200ms").error().message,
              testing::EndsWith("below 200000"));
}

TEST(GeneratedSteps, GetNoneOfTheExcusesForHandwrittenOnes) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Plan plan = short_drawn_plan(seed, 10min);
    EXPECT_EQ(added_latency(plan.options), 0us);
    EXPECT_FALSE(probes_are_late(plan.options));
    for (const Command& step : plan.commands) ASSERT_TRUE(is_predictable(step)) << step.text;
    for (const Command& step : plan.incidents) ASSERT_FALSE(is_handwritten(step)) << step.text;
  }
}

}  // namespace
}  // namespace simulation
