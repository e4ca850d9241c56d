// `muster selftest` against real peers and the fake Slack, over HTTP and Socket Mode.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include "node/os/clock.h"
#include "slack/fake/workspace.h"
#include "tests/cluster/cluster.h"

namespace tests {
namespace {

using node::cli::DemoSlack;
using testing::AllOf;
using testing::HasSubstr;
using Workspace = DemoSlack::Workspace;

class SelftestCommand : public testing::TestWithParam<bool> {
 protected:
  [[nodiscard]] static bool uses_socket() { return GetParam(); }

  SelftestCommand() {
    slack->with([](Workspace& workspace) { workspace.users().add({"U1", "Ann"}); });
    node::replace_file(cluster[1].file("app-token"), node::cli::kDemoAppToken).value();
    cluster[1].start().value();
    slack->send_events_to(cluster.slack_ports(), kSigningSecret);
    await(cluster, "Socket Mode",
          [&] { return !uses_socket() || slack->socket_connections() > 0; });
  }

  [[nodiscard]] std::vector<std::string> command(std::vector<std::string> words) const {
    words.insert(words.begin(), muster_binary());
    words.insert(words.end(), {"--config", cluster[1].config()});
    return words;
  }

  // Waits until the action is possible, and sends its request.
  void act(const std::function<crdt::Result<std::string>(slack::fake::Client&)>& action) {
    crdt::Result<std::string> body;
    await(cluster, "Slack to show it", [&] {
      slack->with([&](Workspace& workspace) { body = action(workspace.client()); });
      return body.has_value();
    });
    if (uses_socket()) {
      EXPECT_NE(slack->send_over_socket(*body), "");
      return;
    }
    const auto request = slack::fake::SlackWorkspace(kSigningSecret).sign_body(*body, now());
    static_cast<void>(deliver_to(cluster[1], {"POST",
                                              request.path(),
                                              {{"Content-Type", request.content_type()},
                                               {"X-Slack-Request-Timestamp", request.timestamp},
                                               {"X-Slack-Signature", request.signature}},
                                              request.body}));
  }

  [[nodiscard]] bool is_archived(const std::string& channel) const {
    bool archived = false;
    slack->with(
        [&](Workspace& workspace) { archived = workspace.directory().at(channel).archived; });
    return archived;
  }

  static crdt::WallTime now() { return node::read_clock().wall; }

  std::unique_ptr<DemoSlack> slack = DemoSlack::open().value();
  LocalCluster cluster =
      create_cluster({.peers = 1,
                      .membership = LocalCluster::kInvited,
                      .slack_api_url = slack->url(),
                      .bot_token = node::cli::kDemoToken,
                      .init_arguments = uses_socket() ? std::vector<std::string>{"--socket-mode"}
                                                      : std::vector<std::string>{}});
};

TEST_P(SelftestCommand, PassesAndPrintsAReportWithoutSecrets) {
  Process test(command({"selftest", "--json"}), Process::Input::kTerminal);
  ASSERT_TRUE(test.read_until("to page nobody: ")) << test.output();
  EXPECT_THAT(test.output(), HasSubstr("It creates a public and a private Slack channel"));
  test.type("U1\n");
  ASSERT_TRUE(test.read_until("do the three things")) << test.output();
  const std::string ts = slack->messages("CNEW1").back().ts;
  act([](auto& client) { return client.command(now(), "U1", "/ir help", "CNEW1"); });
  act([](auto& client) { return client.press_in_channel(now(), "U1", "Open the form", "CNEW1"); });
  await(cluster, "the form", [&] { return slack->modal("U1").dump().contains("Press Submit"); });
  act([](auto& client) { return client.submit(now(), "U1", {}); });
  act([&](auto& client) {
    return client.message_shortcut(now(), "U1", "incident.add_to_timeline", "CNEW1", ts);
  });
  ASSERT_TRUE(test.read_until("Acknowledge the test page")) << test.output();
  act([](auto& client) { return client.press_in_dm(now(), "U1", "Acknowledge"); });
  EXPECT_EQ(test.finish(), 0) << test.output();
  const std::string socket = uses_socket() ? "passed   " : "skipped  ";
  EXPECT_THAT(test.output(),
              AllOf(HasSubstr(socket + "apps.connections.open"), HasSubstr("passed   answer"),
                    HasSubstr("passed   event reaction_added"), HasSubstr(", 0 failed."),
                    testing::Not(HasSubstr("-pretend"))));
  const auto report = nlohmann::json::parse(test.output().substr(test.output().find("\n{")));
  EXPECT_EQ(report.at("state"), "passed");
  EXPECT_TRUE(report.at("version").is_string());
  EXPECT_TRUE(is_archived("CNEW1") && is_archived("CNEW2"));
}

INSTANTIATE_TEST_SUITE_P(OverHttpAndSocketMode, SelftestCommand, testing::Bool());

using SelftestOverHttp = SelftestCommand;

TEST_P(SelftestOverHttp, CleansUpAfterCtrlC) {
  Process test(command({"selftest", "--user", "U1"}));
  ASSERT_TRUE(test.read_until("passed   conversations.create")) << test.output();
  test.signal(SIGINT);
  EXPECT_EQ(test.finish(), 1);
  EXPECT_THAT(test.output(), HasSubstr("The test was stopped."));
  EXPECT_TRUE(is_archived("CNEW1"));
}

TEST_P(SelftestOverHttp, CanBeStoppedAfterItsCommandWasKilled) {
  Process test(command({"selftest", "--user", "U1"}));
  ASSERT_TRUE(test.read_until("passed   conversations.create")) << test.output();
  test.signal(SIGKILL);
  EXPECT_THAT(checked_output(command({"selftest", "--stop"})), HasSubstr("has stopped"));
  EXPECT_TRUE(is_archived("CNEW1"));
}

TEST_P(SelftestOverHttp, DoctorNamesTheMissingScopes) {
  slack->with([](Workspace& workspace) {
    workspace.oauth().set_scopes(node::cli::kDemoToken, {"commands"});
  });
  Process doctor(command({"doctor"}));
  EXPECT_EQ(doctor.finish(), 1);
  EXPECT_THAT(doctor.output(), AllOf(HasSubstr("lacks these scopes"), HasSubstr("pins:write")));
}

INSTANTIATE_TEST_SUITE_P(Only, SelftestOverHttp, testing::Values(false));

}  // namespace
}  // namespace tests
