// `muster settings` on real peers. No peer restarts unless the test says so.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <mutex>
#include <set>

#include "tests/cluster/cluster.h"
#include "tests/cluster/s3/minio.h"
#include "tests/support/loopback_server.h"

namespace {

using testing::HasSubstr;
using testing::Not;

class SetOnce : public testing::Test {
 protected:
  using Words = std::vector<std::string>;
  static constexpr const char* kHookSecret = "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=";

  SetOnce() {
    const nlohmann::json hook{{"name", "tickets"},
                              {"url", hook_url("/tickets")},
                              {"secret_file", secret_file("hook", kHookSecret)},
                              {"include_private", true}};
    cluster[1].merge_settings({{"webhooks", {hook}}, {"retention_days", 2555}}).value();
    cluster[1].start().value();
  }

  std::string hook_url(const std::string& path) const {
    return "http://127.0.0.1:" + std::to_string(receiver.port()) + path;
  }
  std::string secret_file(const std::string& name, const std::string& secret) const {
    node::replace_file(cluster.folder() / name, secret + "\r\n").value();
    return cluster.folder() / name;
  }
  std::string file_of(int peer) const {
    return node::read_text_file(cluster[peer].config()).value().text;
  }
  std::string run(int peer, Words words, int code = 0) const {
    words.insert(words.end(), {"--config", cluster[peer].config()});
    return tests::run_muster(words, code);
  }
  void set(int peer, Words words) const {
    words.insert(words.begin(), {"settings", "set", "--wait", "all", "--timeout", "30s"});
    EXPECT_THAT(run(peer, words), Not(HasSubstr("not known"))) << tests::logs_of(cluster);
  }
  std::string doctor(int peer) const {
    return run_cli(cluster, {"doctor", "--json", "--config", cluster[peer].config()}).output;
  }
  nlohmann::json status(int peer) const {
    return cluster[peer].admin().ask("GET", "/status").value();
  }

  void join_others() const {
    for (const int peer : {2, 3}) {
      const auto joined = join_with_token(cluster, cluster[peer], new_join_token(cluster).value());
      EXPECT_THAT(joined.output, Not(HasSubstr("copy them")));
      // Without it, the peer would send the tokens to Slack itself.
      if (!file_of(peer).contains(slack->url())) throw std::runtime_error(joined.output);
      cluster[peer].start().value();
    }
    tests::await_convergence(cluster);
  }
  void move_and_join() const {
    EXPECT_THAT(run(1, {"settings", "move"}), HasSubstr("slack, retention, webhooks.tickets"));
    join_others();
  }

  void await_request(const std::string& text) {
    tests::await(cluster, "a webhook with " + text, [&] {
      const std::lock_guard lock(mutex);
      return received.contains(text);
    });
  }
  void expect_all_outlives_the_first_peer() {
    ASSERT_EQ(run_as_operator(cluster, {"peers", "remove", "a"}, 2).code, 0);
    cluster[1].kill();
    EXPECT_THAT(tests::reply_on(cluster[3], "C1", "declare Checkout is down"),
                HasSubstr("Checkout"));
    await_request("Checkout is down");
    for (const int peer : {2, 3}) EXPECT_EQ(status(peer)["retention"]["days"], 2555);
  }

  std::mutex mutex;
  std::string received;
  tests::LoopbackServer receiver{[this](int socket, int) {
    const std::string request = tests::read_until(socket, "}}");
    tests::write_all(socket, "HTTP/1.1 204 OK\r\nConnection: close\r\n\r\n");
    const std::lock_guard lock(mutex);
    received += request;
  }};
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::create_cluster({.membership = tests::LocalCluster::kInvited,
                                                       .slack_api_url = slack->url(),
                                                       .bot_token = "xoxb-revoked"});
};

TEST_F(SetOnce, WithFilesAloneWebhooksAndRetentionOutliveTheFirstPeer) {
  join_others();
  expect_all_outlives_the_first_peer();
}

TEST_F(SetOnce, TheLongestRetentionOutlivesTheOnlyFileThatHasIt) {
  join_others();
  const auto await_days = [&](int days) {
    for (const int peer : {2, 3}) {
      tests::await(cluster, "the announced retention", [&] {
        const nlohmann::json others = status(peer)["peers"];
        return std::ranges::all_of(others, [&](const nlohmann::json& other) {
          return other["state"] == "linked" &&
                 other.value("retention_days", 0) == (other["name"] == "a" ? 2555 : days);
        });
      });
    }
  };
  for (const int peer : {2, 3}) cluster[peer].merge_settings({{"retention_days", 365}}).value();
  await_days(365);
  const auto removed = run_as_operator(cluster, {"peers", "remove", "a"}, 2);
  EXPECT_EQ(removed.code, 0) << removed.output;
  await_days(2555);
}

TEST_F(SetOnce, ADeadPeersRetentionIsKnownAfterARestart) {
  join_others();
  for (const int peer : {2, 3}) cluster[peer].merge_settings({{"retention_days", 365}}).value();
  tests::await(cluster, "the reports", [&] {
    std::multiset<int> days;
    const nlohmann::json view = cluster[2].admin().ask("GET", "/api/v1/cluster").value();
    for (const nlohmann::json& peer : view["peers"]) days.insert(peer.value("retention_days", 0));
    return days.count(365) > 0 && days.count(2555) == 1;
  });
  for (const int peer : {1, 3}) cluster[peer].kill();
  cluster[2].restart().value();
  const auto removed = run_as_operator(cluster, {"peers", "remove", "a", "--force"}, 2);
  EXPECT_THAT(removed.output, HasSubstr("keeps records for 2555 days"));
  tests::await(cluster, "the retention", [&] { return status(2)["retention"]["days"] == 2555; });
}

TEST_F(SetOnce, MovedWebhooksAndRetentionOutliveTheFirstPeer) {
  move_and_join();
  for (const int peer : tests::kThreePeers)
    EXPECT_THAT(file_of(peer), Not(testing::ContainsRegex("webhooks|retention|signing|token")));
  set(2, {"webhooks.second", "url=" + hook_url("/second"), "include_private=TRUE",
          "secret_file=" + secret_file("hook", kHookSecret)});
  cluster[3].restart().value();
  tests::await_convergence(cluster);
  expect_all_outlives_the_first_peer();
  await_request("POST /second");
  run(2, {"settings", "remove", "webhooks.second"});
  tests::await(cluster, "the end of its listing", [&] {
    return cluster[2].admin().ask("GET", "/api/v1/webhooks").value()["webhooks"].size() == 1;
  });
  EXPECT_THAT(run(2, {"settings", "set", "retention", "days=30"}, 1), HasSubstr("--yes"));
  set(2, {"retention", "days=30", "--yes"});
  tests::await(cluster, "the retention", [&] {
    return status(3)["retention"]["days"] == 30 && status(3)["peers"][0]["retention_days"] == 30;
  });
}

TEST_F(SetOnce, OneCommandReplacesSlacksSecretsEverywhere) {
  move_and_join();
  EXPECT_THAT(doctor(3), HasSubstr("refused-token"));
  EXPECT_THAT(run(1, {"settings", "set", "slack", "bot_token_file=" + secret_file("t", "typo")}, 2),
              testing::AllOf(HasSubstr("nothing was changed"), Not(HasSubstr("typo"))));
  set(1, {"slack", "bot_token_file=" + secret_file("t", node::cli::kDemoToken),
          "app_token_file=" + secret_file("x", node::cli::kDemoAppToken),
          "signing_secret_file=" + secret_file("s", "pretend-signing")});
  tests::await(cluster, "Socket Mode", [&] { return slack->socket_connections() == 3; });
  EXPECT_THAT(doctor(3), Not(HasSubstr("refused-token")));
  set(2, {"slack", "app_token="});
  tests::await(cluster, "the end of Socket Mode", [&] { return slack->socket_connections() == 0; });

  std::string shown = run(1, {"settings", "list"}) + run(1, {"audit"}) + run(1, {"config", "dump"});
  shown += run(1, {"export"}) + doctor(1) + tests::logs_of(cluster);
  EXPECT_THAT(shown, Not(testing::ContainsRegex("pretend|xoxb-|whsec_")));
  for (const int peer : {1, 2}) cluster[peer].kill();
  const node::cli::SlashCommand command{.team_id = "T1",
                                        .channel_id = "C1",
                                        .user_id = "U1",
                                        .text = "add disk full",
                                        .trigger_id = "1.2.3"};
  EXPECT_EQ(cluster[3].send(signed_call(command, tests::kSigningSecret)).value().status, 401);
  EXPECT_EQ(cluster[3].send(signed_call(command, "pretend-signing")).value().status, 200);
  tests::await(cluster, "a board", [&] { return !slack->messages("C1").empty(); });
}

TEST_F(SetOnce, WarnsOnlyOfAKeyThatTheFileHas) {
  const std::string secret = secret_file("x", node::cli::kDemoAppToken);
  EXPECT_THAT(run(1, {"settings", "set", "slack", "app_token_file=" + secret}),
              Not(HasSubstr("Warning")));
  const std::string token = secret_file("t", node::cli::kDemoToken);
  EXPECT_THAT(run(1, {"settings", "set", "slack", "bot_token_file=" + token}),
              HasSubstr("which it uses instead"));
}

TEST_F(SetOnce, AFileThatDiffersIsReportedAndMovesOnlyByChoice) {
  join_others();
  run(1, {"settings", "move", "--wait", "all", "--timeout", "30s"});
  EXPECT_THAT(doctor(2), Not(HasSubstr("overridden-settings")));
  set(1, {"slack", "bot_token_file=" + secret_file("t", node::cli::kDemoToken)});
  EXPECT_THAT(doctor(2), HasSubstr("settings for slack in bot_token"));
  tests::await(cluster, "the other peers' findings",
               [&] { return doctor(1).contains("overridden-settings"); });
  EXPECT_THAT(run(2, {"settings", "move"}, 1), HasSubstr("differ in bot_token"));
  EXPECT_THAT(file_of(2), testing::AllOf(HasSubstr("bot_token_file"), Not(HasSubstr("webhooks"))));
  EXPECT_THAT(run(2, {"settings", "move", "--keep", "cluster"}), HasSubstr("b/bot-token"));
  EXPECT_THAT(cluster[2].admin().ask("GET", "/settings-findings").value()["warnings"],
              testing::IsEmpty());
}

TEST_F(SetOnce, AFileCanBringSlackBackToTheCluster) {
  join_others();
  run(1, {"settings", "move", "slack"});
  set(1, {"slack", "enabled=false", "signing_secret=", "bot_token="});
  tests::await(cluster, "the difference",
               [&] { return doctor(2).contains("settings for slack in enabled"); });
  EXPECT_THAT(doctor(2), Not(HasSubstr("broken-settings")));
  run(2, {"settings", "move", "slack", "--keep", "file"});
  EXPECT_THAT(run(2, {"settings", "list"}),
              testing::AllOf(HasSubstr("bot_token="), Not(HasSubstr("enabled=false"))));
}

TEST_F(SetOnce, TurningSlackOffNeedsYesIfSomeoneOnCallHasNoOtherContact) {
  run(1, {"settings", "move", "slack"});
  const std::string file = cluster[1].file("on-call.yaml");
  node::replace_file(file, "policies: {web: {steps: [{notify: [{person: UANN}]}]}}").value();
  run(1, {"apply", file});
  const Words turn_off{"settings",        "set",       "slack", "enabled=false",
                       "signing_secret=", "bot_token="};
  for (const Words& words : {turn_off, Words{"settings", "remove", "slack"}})
    EXPECT_THAT(run(1, words, 1), HasSubstr("cannot be paged"));
  run(1, {"settings", "set", "slack", "bot_token_file=" + secret_file("new", "xoxb-new")});
  run(1, {"settings", "remove", "slack", "--yes"});
}

TEST_F(SetOnce, AMoveLosesNoKeyShortensNoRetentionAndRestoresNothing) {
  join_others();
  run(1, {"settings", "move"});
  EXPECT_THAT(run(1, {"settings", "remove", "webhooks.tickets"}), HasSubstr("its own file"));
  EXPECT_THAT(run(1, {"settings", "set", "slack", "bot_token="}),
              HasSubstr("Removed its bot_token"));
  set(1, {"retention", "days=30", "--yes"});
  EXPECT_THAT(doctor(2), HasSubstr("webhooks.tickets, which were removed"));
  EXPECT_THAT(run(2, {"settings", "move", "webhooks.tickets"}, 1), HasSubstr("was removed"));
  EXPECT_THAT(run(2, {"settings", "move", "--keep", "cluster"}, 1), HasSubstr("--yes"));
  EXPECT_THAT(
      run(2, {"settings", "list"}),
      testing::AllOf(HasSubstr("bot_token="), HasSubstr("days=2555"), Not(HasSubstr("tickets"))));
  run(2, {"settings", "move", "--keep", "cluster", "--yes"});
  EXPECT_THAT(run(2, {"settings", "list"}), Not(HasSubstr("days=2555")));
}

TEST_F(SetOnce, BackupsAddressesAndSignOnStartOnEveryPeer) {
  if (const std::string why = tests::Minio::install(); !why.empty()) GTEST_SKIP() << why;
  const tests::Minio minio;
  move_and_join();
  set(1, {"urls", "console=https://console.localhost"});
  set(1, {"oidc", "url=" + hook_url("/"), "client_id=a",
          "client_secret_file=" + secret_file("o", "b")});
  EXPECT_THAT(cluster[3].admin().call("GET", "/api/v1/sign-in").value().body,
              HasSubstr("https://console.localhost/api/v1/oidc/start"));
  set(1, {"s3", "endpoint=" + minio.endpoint(), "access_key_id=muster", "bucket=archive",
          "secret_access_key_file=" + secret_file("s3", "wrong"), "backup_seconds=1",
          "export_seconds=1"});
  tests::await(cluster, "a failed backup", [&] { return status(3)["backup"].contains("error"); });
  set(2, {"s3", "secret_access_key_file=" + secret_file("s3", tests::Minio::kSecret)});
  for (const int peer : tests::kThreePeers)
    tests::await(cluster, "a backup",
                 [&] { return status(peer)["backup"].contains("last_success"); });
  tests::await(cluster, "the export", [&] { return !minio.objects("muster/logs/").empty(); });
  cluster[3].kill();
  EXPECT_THAT(run(3, {"backup", "--to", "s3://"}), HasSubstr("s3://archive/muster/backups/"));
  run(1, {"settings", "remove", "s3"});
  tests::await(cluster, "the end of backups",
               [&] { return status(2)["backup"]["interval_seconds"] == 0; });
}

}  // namespace
