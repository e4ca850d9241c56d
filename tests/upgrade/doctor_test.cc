// The current `muster status` and `muster doctor` work against peers that run the release.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/demo/prompt/slack.h"
#include "tests/cluster/cluster.h"
#include "tests/upgrade/release.h"

namespace tests {
namespace {

TEST(ReleasedPeers, AreDiagnosedAsDrainedByTheCurrentProgram) {
  using testing::HasSubstr;
  const auto slack = node::cli::DemoSlack::open().value();
  const LocalCluster cluster =
      start_invited({.binary = released_binary(), .slack_api_url = slack->url()});
  await_convergence(cluster);
  const auto output_of = [&](const std::string& command) {
    Process process({muster_binary(), command, "--config", cluster[1].config()});
    const int code = process.finish();
    return process.output() + "exit " + std::to_string(code);
  };
  EXPECT_THAT(output_of("doctor"), HasSubstr("links with 2 peers"));
  for (const char* name : {"a", "b", "c"}) {
    checked_output({released_binary(), "peers", "drain", name, "--config", cluster[1].config(),
                    "--operator-key", cluster[1].file("../operator/operator.key")});
  }
  EXPECT_THAT(output_of("status"), HasSubstr("Peers a, b, c are drained"));
  EXPECT_THAT(output_of("doctor"),
              testing::AllOf(HasSubstr("Every peer is drained"), testing::EndsWith("exit 1")));
}

}  // namespace
}  // namespace tests
