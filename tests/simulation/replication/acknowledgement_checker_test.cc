// tests/simulation/injected has the bugs that this checker must find.
#include <gtest/gtest.h>

#include "simulation/run/run.h"

namespace simulation {
namespace {

Report run_with_fault(const std::string& options, const std::string& fault) {
  std::string text = "options nodes=3 slack_calls=0 length_us=30000000 " + options + '\n';
  text += "0:05.000000 fault " + fault + " for=0:20.000000 nodes=c\n";
  for (int second = 10; second < 20; ++second) {
    text += "0:" + std::to_string(second) +
            ".000000 command user=U1 channel=C1 to=a text=add job " + std::to_string(second) + '\n';
  }
  return run(parse_plan(text).value(), {});
}

TEST(AcknowledgementChecker, ChecksEveryPushDuringAFault) {
  for (const char* options : {"", "members=3", "mesh_max=2"}) {
    const Report report = run_with_fault(options, "slow-disk");
    EXPECT_EQ(check_of(report.failure), std::nullopt) << options;
    const CheckCount& pushes = report.coverage.count(Check::kAcknowledgedPushIsStored);
    EXPECT_GE(pushes.ran, 20U) << options;  // Ten changes reach two peers.
    EXPECT_EQ(pushes.excused, 0U) << options;
    EXPECT_GE(report.coverage.count(Check::kAcknowledgedLogIsStored).ran, 6U) << options;
  }
}

}  // namespace
}  // namespace simulation
