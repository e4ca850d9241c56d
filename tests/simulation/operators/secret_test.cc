// Runs in which operators rotate the cluster secret during partitions and crashes.
#include <gtest/gtest.h>

#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace simulation {
namespace {

void expect_secret_checks_to_pass(const Plan& plan) {
  const Report report = run(plan, {});
  EXPECT_FALSE(report.failure) << line_of(*report.failure, report.seed, "");
  EXPECT_GT(report.coverage.count(Check::kSecretIsReplaced).ran, 0U);
  EXPECT_GT(report.coverage.count(Check::kSealedValueIsKept).ran, 0U);
}

TEST(SecretRotations, MeetAJoinARemovalAndEachOtherInAMeshAndInATree) {
  for (const std::string mesh : {"32", "2"}) {
    expect_secret_checks_to_pass(
        parse_plan("options seed=1 nodes=5 members=4 length_us=30000000 mesh_max=" + mesh + R"(
0:02.000000 order seal about=first token= to=a
0:04.000000 fault partition for=0:20.000000 nodes=c,d,e
0:06.000000 order force-out about=d token= to=a
0:07.000000 order rotate-secret about= token= to=a
0:07.001000 fault power-loss for=0:05.000000 nodes=a
0:08.000000 order rotate-secret about= token= to=c
0:09.000000 order invite about=t1 token= to=c
0:10.000000 order join about=e token=t1 to=c
0:14.000000 order seal about=left token= to=b
0:14.000000 order seal about=right token= to=d
0:20.000000 fault wipe for=0:05.000000 nodes=b
)")
            .value());
  }
}

TEST(SecretRotations, AreInGeneratedRunsAlsoWithOAuthTokens) {
  for (const std::uint64_t personas : {0, 2}) {
    Options options{.seed = 100 * personas, .members = 3, .length = 1min};
    options.personas = personas;
    options.faults = parse_faults("partition,crash,power-loss,during-join").value();
    Plan plan;
    while (!std::ranges::contains(plan.operator_steps, OperatorAction::kRotateSecret,
                                  &OperatorStep::kind)) {
      ASSERT_NE(++options.seed % 100, 0U);
      plan = draw_plan(draw_options(options, true));
    }
    expect_secret_checks_to_pass(plan);
  }
}

}  // namespace
}  // namespace simulation
