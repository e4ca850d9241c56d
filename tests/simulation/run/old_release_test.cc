// Runs in which some of the nodes are of an older release: they converge as all others do.
#include "tests/simulation/run/old_release.h"

#include <gtest/gtest.h>

#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

Plan plan_of(std::uint64_t seed, const std::string& faults) {
  Options options;
  options.seed = seed;
  options.length = 1min;
  options.faults = *parse_faults(faults);
  options = draw_options(options, false);
  options.members = 0;
  return draw_plan(options);
}

TEST(OldRelease, ConvergesWithTheCurrentReleaseUnderEveryFault) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const Plan plan = plan_of(seed, "default");
    tests::OldRelease interceptor(plan.options, {seed % 5, (seed * 3 + 1) % 5});
    RunSettings settings;
    settings.interceptor = &interceptor;
    const Report report = run(plan, settings);
    ASSERT_FALSE(report.failure) << line_of(*report.failure, seed, "");
    EXPECT_GT(report.acknowledged, 0u);
    EXPECT_TRUE(interceptor.message_counts().contains("hello"));
    EXPECT_TRUE(interceptor.message_counts().contains("push"));
  }
}

}  // namespace
