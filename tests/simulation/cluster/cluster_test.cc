// Injects faults into three nodes directly, without a plan.
#include "simulation/cluster/cluster.h"

#include <gtest/gtest.h>

#include "simulation/cluster/store_view.h"
#include "slack/fake/workspace.h"
#include "slack/workspace/inbound/request.h"

namespace {

using namespace simulation;

class ThreeNodes : public testing::Test {
 protected:
  ThreeNodes() {
    options.nodes = 3;
    options.slack_calls = 0;  // Boards would add documents.
    options.delay_mean = 1ms;
    cluster.emplace(options, scheduler, trace, coverage);
    pass(5s);
  }

  void pass(Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) {
    }
  }

  // Returns the answer, or "" if there was none.
  std::string ask(NodeIndex node, const std::string& text) {
    const auto made = slack.sign({"U1", "C1", text, ++triggers}, kRunBegins + scheduler.now());
    node::HttpRequest request;
    request.method = "POST";
    request.target = slack::kCommandsPath;
    request.content_type = "application/x-www-form-urlencoded";
    request.timestamps = {made.timestamp};
    request.signatures = {made.signature};
    request.body = made.body;
    std::string answer;
    cluster->machine(node).process().request(request, [&answer](const auto& reply) {
      if (reply) answer = reply->body;
    });
    pass(1s);
    return answer;
  }

  std::size_t documents(NodeIndex node) {
    return view_of(cluster->machine(node).store()).documents.size();
  }

  Options options;
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  std::optional<Cluster> cluster;
  slack::fake::SlackWorkspace slack{kSigningSecret};
  std::uint64_t triggers = 0;
};

TEST_F(ThreeNodes, LinkAndReplicateACommand) {
  EXPECT_TRUE(cluster->network().linked(0, 1));
  EXPECT_EQ(slack::fake::SlackWorkspace::classify_reply(200, ask(0, "add disk full")),
            slack::fake::ReplyKind::kChanged);
  for (NodeIndex node = 0; node < 3; ++node) EXPECT_EQ(documents(node), 1u);
}

TEST_F(ThreeNodes, ACrashedNodeKeepsItsDataAndCatchesUp) {
  ask(0, "add disk full");
  cluster->machine(0).process().crash(CrashKind::kProcess);
  EXPECT_EQ(ask(0, "list"), "");
  EXPECT_EQ(documents(0), 1u);
  ask(1, "done 1");
  cluster->machine(0).process().start();
  pass(5s);
  EXPECT_EQ(view_of(cluster->machine(0).store()), view_of(cluster->machine(1).store()));
}

TEST_F(ThreeNodes, AHostWithoutPowerIsMissedOnceItsSuspicionEnds) {
  cluster->machine(2).process().crash(CrashKind::kHost);
  EXPECT_TRUE(cluster->network().connections() > 1);
  pass(2s);
  EXPECT_GT(cluster->network().connections(), 1u);
  pass(8s);
  EXPECT_EQ(cluster->network().connections(), 1u);
}

TEST_F(ThreeNodes, APausedNodeAnswersWhenItResumes) {
  cluster->machine(0).process().pause(scheduler.now() + 500ms);
  EXPECT_NE(ask(0, "list"), "");
  cluster->machine(0).process().pause(scheduler.now() + 10s);
  EXPECT_EQ(ask(0, "list"), "");
}

TEST_F(ThreeNodes, ACrashAfterACommitKeepsTheChangeAndSendsNothing) {
  cluster->machine(0).faults().crash_before_effects(1min);
  EXPECT_EQ(ask(0, "add disk full"), "");
  EXPECT_FALSE(cluster->machine(0).running());
  EXPECT_EQ(documents(0), 1u);
  EXPECT_EQ(documents(1), 0u);
  pass(2min);
  EXPECT_EQ(documents(1), 1u);
}

TEST_F(ThreeNodes, AnEmptyDiskIsFilledByTheOthers) {
  ask(0, "add disk full");
  cluster->machine(0).process().crash(CrashKind::kHost);
  cluster->machine(0).replace_contents({});
  EXPECT_EQ(documents(0), 0u);
  cluster->machine(0).process().start();
  pass(20s);
  EXPECT_EQ(view_of(cluster->machine(0).store()), view_of(cluster->machine(1).store()));
}

TEST_F(ThreeNodes, AClockTenYearsAheadRejectsSignaturesOnlyOnItsNode) {
  cluster->machine(0).clock().jump(std::chrono::hours(24 * 3653));
  EXPECT_EQ(slack::fake::SlackWorkspace::classify_reply(401, ask(0, "add disk full")),
            slack::fake::ReplyKind::kRefused);
  EXPECT_EQ(documents(0), 0u);
  ask(1, "add disk full");
  EXPECT_EQ(documents(0), 1u);
}

}  // namespace
