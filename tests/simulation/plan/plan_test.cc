#include "simulation/plan/plan.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace {

using namespace simulation;

Options usual(std::uint64_t seed) {
  Options options;
  options.seed = seed;
  options.faults = *parse_faults("default");
  return options;
}

Plan plan_of(std::uint64_t seed) { return draw_plan(draw_options(usual(seed), false)); }

TEST(Plan, RoundTripsThroughText) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Plan plan = plan_of(seed);
    const auto read = parse_plan("# a remark\n" + to_text(plan));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, plan) << "seed " << seed;
  }
}

TEST(Plan, HasOperatorStepsInAQuarterOfSeedsAndOnRequest) {
  int drawn = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    Options asked = usual(seed);
    if (!draw_plan(draw_options(asked, false)).operator_steps.empty()) ++drawn;
    asked.members = 3;
    EXPECT_FALSE(draw_plan(draw_options(asked, false)).operator_steps.empty());
  }
  EXPECT_GE(drawn, 5);
  EXPECT_LE(drawn, 16);
}

TEST(Plan, DependsOnlyOnItsSeed) {
  EXPECT_EQ(plan_of(7), plan_of(7));
  EXPECT_NE(plan_of(7), plan_of(8));
}

TEST(Plan, ByDefaultHasTwoCommandsASecondAndUsuallyTenFaults) {
  std::size_t fault_free = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Plan plan = plan_of(seed);
    EXPECT_GE(plan.commands.size(), 1'200u) << "seed " << seed;
    if (plan.options.fault_every > 1min) {
      ++fault_free;
    } else {
      EXPECT_GE(plan.faults.size(), 10u) << "seed " << seed;
    }
  }
  EXPECT_LE(fault_free, 8u);
  EXPECT_GE(fault_free, 1u);
}

TEST(Plan, SomeCommandsAreDeliveredLaterThanTheyAreSignedAndNoneAfterTheEnd) {
  std::size_t late = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Plan plan = plan_of(seed);
    for (const Command& command : plan.commands) {
      const Duration after = command.attempts.front().after;
      late += after > 0us ? 1 : 0;
      // Only in plans with a permanent fault.
      const bool afterwards = command.at > plan.options.length;
      EXPECT_TRUE(afterwards || command.at + after <= plan.options.length);
    }
  }
  EXPECT_GT(late, 0u);
}

TEST(Plan, HasStaleButtonPressesAndCommandsAfterPermanentFaults) {
  std::size_t pressed = 0;
  std::size_t afterwards = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Plan plan = plan_of(seed);
    const bool breaks = plan.options.faults.contains(FaultKind::kBroken);
    for (const Command& command : plan.commands) {
      pressed += command.board_age ? 1 : 0;
      EXPECT_LE(command.board_age.value_or(0us), command.at);
      if (command.at <= plan.options.length) continue;
      ++afterwards;
      EXPECT_TRUE(breaks);
    }
  }
  EXPECT_GT(pressed, 100u);
  EXPECT_GT(afterwards, 0u);
}

TEST(Plan, DrawsEveryFaultInSomeSeedAndLeavesEveryFaultOutInAnother) {
  std::set<FaultKind> all, drawn, left_out;
  for (const FaultInfo& info : all_faults()) all.insert(info.kind);
  all.erase(FaultKind::kMove);  // Only on request.
  all.erase(FaultKind::kVmRollbackStale);
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const Options options = draw_options(usual(seed), false);
    for (const FaultKind kind : all) {
      (options.faults.contains(kind) ? drawn : left_out).insert(kind);
    }
  }
  EXPECT_EQ(drawn, all);
  EXPECT_EQ(left_out, all);
}

TEST(Plan, EndsAfterAllItsTemporaryFaults) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Plan plan = plan_of(seed);
    for (const Fault& fault : plan.faults) {
      EXPECT_LE(fault.at + fault.lasts, plan.options.length) << description_of(fault);
    }
  }
}

TEST(Plan, MayHaveAByteOrderMarkAndWindowsLineEndings) {
  const Plan plan = draw_plan(Options{});
  std::string text = "\xEF\xBB\xBF\r\n";
  for (const char c : to_text(plan)) text += c == '\n' ? "\r\n" : std::string(1, c);
  EXPECT_EQ(to_text(parse_plan(text).value()), to_text(plan));
}

TEST(Plan, MayOmitRandomFields) {
  const auto plan = parse_plan(
      "options seed=1 nodes=3 faults=none\n"
      "0:01.000000 fault partition for=0:20.000000 nodes=a\n"
      "0:02.000000 command user=U1 channel=C1 to=a text=list\n"
      "0:03.000000 command user=U1 channel=C1 to=b text=list\n");
  ASSERT_TRUE(plan) << plan.error().message;
  EXPECT_EQ(plan->faults.front(), (Fault{FaultKind::kPartition, 1s, 20s, {0}, 0, 0}));
  EXPECT_NE(plan->commands.front().trigger, plan->commands.back().trigger);
}

TEST(Plan, RejectsInvalidTextAndNamesTheLineAndTheField) {
  const std::string options = "options seed=1 nodes=3 faults=none\n";
  EXPECT_TRUE(parse_plan(options));
  const std::string command = "0:01.000000 command user=U1 channel=C1 doubles= ";
  const std::string fault = "0:01.000000 fault ";
  const std::vector<std::pair<std::string, std::string>> wrong{
      {"nonsense", "\"nonsense\" must be a time such as 20s or 0:20"},
      {"5 command", "\"5\" must be a time such as 20s or 0:20"},
      {"0:01.000000 storm",
       "there is no kind of step called \"storm\"; use command, press, fault, order, persona, "
       "incident, model, alert or paging"},
      {fault + "rain for=0:01.000000 nodes=a amount=0 salt=0", "there is no fault called \"rain\""},
      {fault + "crash for=0:01.000000 nodes=d amount=0 salt=0",
       "nodes=d must list nodes of this run, such as a,c"},
      {fault + "crash for=-1s nodes=a amount=0 salt=0",
       "for=-1s must be a time such as 20s or 0:20"},
      {fault + "crash nodes=a", "for= is missing"},
      {"11:00.000000 fault crash for=0:01.000000 nodes=a",
       "too late: the run is over at 10:00.000000, as its options say (length_us)"},
      {fault + "crash for=0:01.000000 nodes=a amount=x salt=0", "amount=x must be a whole number"},
      {fault + "crash for=0:01.000000 nodes=a amount=0 salt=0 when=now", "when= is not known here"},
      {command + "trigger=1 to= text=list", "to= names no node"},
      {command + "trigger=1 to=z text=list",
       "to=z must list nodes of this run, such as a,b*,c@0:01.000000"},
      {command + "trigger=1 to=a text=list\n" + command + "trigger=1 to=a text=list",
       "trigger=1 is already used by another command"}};
  for (const auto& [lines, why] : wrong) {
    const auto plan = parse_plan(options + lines + "\n");
    ASSERT_FALSE(plan) << lines;
    EXPECT_THAT(plan.error().message, testing::EndsWith(": " + why));
    EXPECT_THAT(plan.error().message, testing::StartsWith("line "));
  }
  EXPECT_FALSE(parse_plan("options nodes=99\n"));
  EXPECT_FALSE(parse_plan(""));
}

TEST(Faults, CanBeNamedAddedAndTakenOut) {
  EXPECT_EQ(to_text(*parse_faults("crash,partition")), "partition,crash");
  EXPECT_TRUE(parse_faults("default,flip-stored")->contains(FaultKind::kCorruptStore));
  EXPECT_FALSE(parse_faults("default")->contains(FaultKind::kCorruptStore));
  EXPECT_EQ(parse_faults("-wipe")->size() + 1, parse_faults("default")->size());
  EXPECT_TRUE(parse_faults("none")->empty());
  EXPECT_FALSE(parse_faults("frobnicate"));
}

}  // namespace
