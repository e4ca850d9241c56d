#include "simulation/report/shrink.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace {

using namespace simulation;

Plan big_plan() {
  Options options;
  options.seed = 3;
  options.faults = *parse_faults("default");
  return draw_plan(options);
}

const Failure kLost{Check::kAcknowledgedChangeIsKept, "", 1s};

bool typed(const Plan& plan, std::uint64_t trigger) {
  return std::any_of(plan.commands.begin(), plan.commands.end(),
                     [&](const Command& command) { return command.trigger == trigger; });
}

// Returns a Try that calls `one` for each plan in turn.
template <class One>
Try each(One one) {
  return [one](const std::vector<Plan>& plans) {
    Failures failures;
    for (const Plan& plan : plans) failures.push_back(one(plan));
    return failures;
  };
}

TEST(Shrink, KeepsOnlyTheStepsThatTheFailureNeeds) {
  const Plan plan = big_plan();
  ASSERT_FALSE(plan.faults.empty());
  const std::uint64_t salt = plan.faults[plan.faults.size() / 2].salt;
  const Try attempt = each([&](const Plan& smaller) -> std::optional<Failure> {
    const bool broken = std::any_of(smaller.faults.begin(), smaller.faults.end(),
                                    [&](const Fault& fault) { return fault.salt == salt; });
    if (!typed(smaller, 100) || !typed(smaller, 900) || !broken) return std::nullopt;
    return kLost;
  });
  const Shrunk shrunk = shrink(plan, kLost, attempt);
  EXPECT_EQ(shrunk.plan.commands.size(), 2u);
  EXPECT_EQ(shrunk.plan.faults.size(), 1u);
  EXPECT_EQ(shrunk.plan.options.nodes, 1u);
  EXPECT_LT(shrunk.tries, 500u);  // Each attempt to remove a needed step takes sixteen tries.
  EXPECT_EQ(shrink(plan, kLost, attempt, 5).plan, shrunk.plan);
}

TEST(Shrink, TakesNoPlanThatFailsInAnotherWay) {
  const Plan plan = big_plan();
  const Try attempt = each([&](const Plan& smaller) -> std::optional<Failure> {
    return smaller.commands.size() < 10 ? Failure{Check::kProcessSurvives, "", 1s} : kLost;
  });
  EXPECT_EQ(shrink(plan, kLost, attempt).plan.commands.size(), 10u);
}

}  // namespace
