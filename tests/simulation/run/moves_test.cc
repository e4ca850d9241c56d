// Runs in which peers restart on new addresses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

Plan plan_with_moves(std::uint64_t seed, const std::string& faults, std::uint64_t members = 0) {
  Options options;
  options.seed = seed;
  options.nodes = 3;
  options.members = members;
  options.length = 20s;
  options.faults = *parse_faults(faults);
  return draw_plan(draw_options(options, true));
}

bool is_move(const Fault& fault) { return fault.kind == FaultKind::kMove; }

TEST(Moves, SeedsReuniteTheClusterAndTheCheckerFailsWithoutThem) {
  for (const std::uint64_t members : {0, 3}) {
    Plan plan = plan_with_moves(1 + members, "move", members);
    plan.operator_steps.clear();
    plan.faults = {{FaultKind::kMove, 5s, 1s, {0, 1, 2}, 0, 0}};
    const Report seeded = run(plan, {});
    EXPECT_FALSE(seeded.failure) << line_of(*seeded.failure, plan.options.seed, "");

    plan.options.faults.clear();  // The nodes get no seeds.
    const Report unseeded = run(plan, {});
    ASSERT_TRUE(unseeded.failure);
    EXPECT_THAT(unseeded.failure->detail, testing::HasSubstr("not linked"));
  }
}

TEST(Moves, AreDrawnOnlyOnRequestAndLeaveTheRestOfThePlanInPlace) {
  EXPECT_FALSE(parse_faults("all")->contains(FaultKind::kMove));
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Plan plan = plan_with_moves(seed, "default,move");
    EXPECT_GT(std::erase_if(plan.faults, is_move), 0u);
    plan.options.faults.erase(FaultKind::kMove);
    EXPECT_EQ(plan, plan_with_moves(seed, "default"));
  }
}

}  // namespace
