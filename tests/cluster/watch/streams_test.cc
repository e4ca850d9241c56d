// Watches and event streams against real peers, with curl and with `muster`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/cli/common/sse_parser.h"
#include "node/demo/harness/loopback_port.h"
#include "node/os/named_file.h"
#include "tests/cluster/cluster.h"

namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using tests::count_of;
using tests::Process;

struct Streams : testing::Test {
  void SetUp() override {
    token_file = cluster[1].file("alice.token");
    change({"admins", "grant", "alice", "--role", "operator", "--to", token_file});
  }

  // Runs a command on peer 3, which no test stops.
  void change(std::vector<std::string> words, bool wait = true) {
    words.insert(words.end(), {"--config", cluster[3].config()});
    if (wait) words.insert(words.end(), {"--wait", "all", "--timeout", "60s"});
    tests::run_muster(std::move(words));
  }

  std::string address(int peer) { return node::cli::loopback_address(cluster[peer].admin_port()); }

  std::vector<std::string> curl(int peer, const std::string& last_id) {
    return {"/usr/bin/curl",
            "-sSN",
            "--noproxy",
            "*",
            "-H",
            "Authorization: Bearer " + node::read_first_line(token_file).value(),
            "-H",
            "Last-Event-ID: " + last_id,
            "http://" + address(peer) + "/watch?prefix=app/"};
  }

  // A `muster` command line that fails over from peer 1 to peer 2.
  std::vector<std::string> roaming(std::vector<std::string> words) {
    words.insert(words.begin(), tests::muster_binary());
    words.insert(words.end(),
                 {"--address", address(1), "--address", address(2), "--token-file", token_file});
    return words;
  }

  tests::LocalCluster cluster = tests::start_listed();
  std::string token_file;
};

TEST_F(Streams, CurlFollowsAWatchLosesItsPeerAndResumesOnAnother) {
  change({"config", "set", "app/deleted", "1"});
  Process first(curl(1, ""));
  ASSERT_TRUE(first.read_until("event: synced")) << first.output();
  change({"config", "set", "app/ts", "1712345678.000100"});
  ASSERT_TRUE(first.read_until("\"value\":1712345678.000100,")) << first.output();
  cluster[1].kill();
  EXPECT_NE(first.finish(), 0);

  change({"config", "delete", "app/deleted"}, false);
  change({"config", "set", "app/ts", "missed"}, false);
  node::cli::SseParser parser;
  ASSERT_TRUE(parser.parse(first.output()));
  Process second(curl(2, parser.last_id()));
  ASSERT_TRUE(second.read_until(R"({"deleted":true,"key":"app/deleted")")) << second.output();
  ASSERT_TRUE(second.read_until(R"("value":"missed")")) << second.output();
  change({"config", "set", "app/live", "3"}, false);
  ASSERT_TRUE(second.read_until("app/live")) << second.output();
  EXPECT_TRUE(cluster[2].stop());
  EXPECT_EQ(second.finish(), 0) << second.output();
}

TEST_F(Streams, CommandsFailOverWithoutRepeatsUntilTheTokenIsRevoked) {
  change({"config", "set", "app/a", "1.10"});
  change({"config", "set", "app/b", "two\nlines"});
  tests::send_to(cluster[1], {.text = "add before"});
  Process watch(roaming({"config", "watch", "app/"}));
  Process as_json(roaming({"config", "watch", "app/", "--json"}));
  Process events(roaming({"events", "--follow"}));
  ASSERT_TRUE(watch.read_until("set\tapp/a\t1.10\nset\tapp/b\ttwo\\nlines\nsynced\n"))
      << watch.output();
  ASSERT_TRUE(as_json.read_until("\"value\":1.10,")) << as_json.output();
  ASSERT_TRUE(events.read_until("\ttask.added\t1\t\tbefore\n")) << events.output();
  ASSERT_EQ(tests::settle(cluster), "");

  cluster[1].kill();
  change({"config", "delete", "app/b"}, false);
  tests::send_to(cluster[3], {.text = "add after"});
  ASSERT_TRUE(watch.read_until("delete\tapp/b\n")) << watch.output();
  ASSERT_TRUE(as_json.read_until(R"("event":"delete")")) << as_json.output();
  ASSERT_TRUE(events.read_until("\tafter\n")) << events.output();
  const std::string replayed = tests::run_muster(
      {"events", "--json", "--since", "2020-01-01", "--type", "task.*", "--address", address(1),
       "--address", address(2), "--token-file", token_file});
  EXPECT_EQ(count_of(replayed, R"("type":"task.added")"), 2) << replayed;

  change({"admins", "revoke", "alice"}, false);
  for (Process* process : {&watch, &as_json, &events}) {
    EXPECT_EQ(process->finish(), 1);
    EXPECT_THAT(process->output(), HasSubstr("the token is no longer valid"));
  }
  EXPECT_EQ(count_of(watch.output(), "app/a"), 1) << watch.output();
  EXPECT_EQ(count_of(watch.output(), "synced"), 1) << watch.output();
  EXPECT_EQ(count_of(events.output(), "before"), 1) << events.output();
}

TEST_F(Streams, CommandsExplainWhyTheyCannotStart) {
  const auto output = [](const std::vector<std::string>& command, int code) {
    return tests::run_muster({command.begin() + 1, command.end()}, code);
  };
  EXPECT_THAT(output(roaming({"events", "--type", "task"}), 2), HasSubstr("no event type"));
  EXPECT_THAT(output(roaming({"events", "--since", "May"}), 2),
              HasSubstr("must be an age such as"));
  EXPECT_THAT(output(roaming({"config", "watch", "a*"}), 2), Not(HasSubstr("trying")));
  token_file = cluster[3].file("store/operator.token");
  EXPECT_THAT(output(roaming({"config", "watch"}), 1),
              ContainsRegex("does not know this token.*trying.*does not know this token"));
}

TEST(StreamsOfAMember, EndWhenThePeerIsRemoved) {
  const auto slack = node::cli::DemoSlack::open().value();
  const tests::LocalCluster cluster = tests::start_invited({.slack_api_url = slack->url()});
  tests::await_convergence(cluster);
  Process watch({tests::muster_binary(), "config", "watch", "--config", cluster[2].config()});
  ASSERT_TRUE(watch.read_until("synced")) << watch.output();
  tests::run_muster({"peers", "remove", "b", "--force", "--config", cluster[2].config(),
                     "--operator-key", cluster[2].file("../operator/operator.key")});
  EXPECT_TRUE(watch.read_until("this peer was removed")) << watch.output();
}

}  // namespace
