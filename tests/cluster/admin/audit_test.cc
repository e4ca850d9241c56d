// `muster audit` against real peers, including the changes that need an operator key.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(AuditCommand, ShowsWhoRanACommandOnAnotherPeer) {
  tests::LocalCluster cluster = tests::start_listed();
  const auto set = [&](const std::string& user, const std::string& key) {
    tests::Process process({"/usr/bin/env", "SUDO_USER=" + user, tests::muster_binary(), "config",
                            "set", key, "1", "--wait", "all", "--timeout", "60s", "--config",
                            cluster[1].config()});
    EXPECT_EQ(process.finish(), 0) << process.output();
  };
  const auto audit = [&](std::vector<std::string> words, int code = 0) {
    words.insert(words.begin(), {"audit", "--config", cluster[2].config()});
    return tests::run_muster(words, code);
  };
  EXPECT_THAT(audit({}), HasSubstr("No audit entries"));
  set("ann", "first");
  set("b\xc2\x9b"
      "2J",
      "second");
  EXPECT_THAT(audit({"--since", "1h"}),
              AllOf(testing::ContainsRegex("operator +ann +config.set +first"),
                    HasSubstr("\"b\\u009b2J\"")));
  EXPECT_THAT(audit({"--limit", "1"}),
              AllOf(HasSubstr("second"), Not(HasSubstr("first")), HasSubstr("--limit 0")));
  const auto log = nlohmann::json::parse(audit({"--actor", "ann", "--action", "config", "--json"}));
  ASSERT_EQ(log.at("entries").size(), 1U);
  EXPECT_EQ(log.at("entries").at(0).at("target"), "first");
  EXPECT_THAT(audit({"--since", "soon"}, 2), HasSubstr("--since must be"));
  EXPECT_THAT(audit({"--action", "confgi"}, 2), HasSubstr("config.set"));
}

TEST(AuditCommand, RecordsRosterChanges) {
  tests::LocalCluster cluster = tests::found_cluster(2);
  ASSERT_TRUE(cluster[1].start());
  const auto run = [&](const std::vector<std::string>& words) {
    const node::cli::CommandResult ran = run_as_operator(cluster, words);
    EXPECT_EQ(ran.code, 0) << ran.output;
  };
  const auto entries = [&] {
    const node::cli::CommandResult ran =
        run_cli(cluster, {"audit", "--json", "--config", cluster[1].config()});
    return nlohmann::json::parse(ran.output).at("entries");
  };
  invite_and_join(cluster, cluster[2]).value();
  ASSERT_TRUE(cluster[2].start());
  ASSERT_TRUE(tests::poll_until([&] { return tests::readiness_of(cluster[2]) == "ready\n"; }));
  ASSERT_EQ(tests::settle(cluster), "");
  const std::string unused = new_join_token(cluster).value();
  run({"invite", "--withdraw", entries().at(0).at("target")});
  run({"peers", "drain", "b"});
  run({"peers", "activate", "b"});
  run({"peers", "remove", "b", "--force"});
  std::vector<std::string> actions;
  const nlohmann::json log = entries();
  for (const nlohmann::json& entry : log) actions.push_back(entry.at("action"));
  EXPECT_THAT(actions, testing::ElementsAre("peer.remove", "peer.activate", "peer.drain",
                                            "peer.withdraw", "peer.invite", "peer.invite"));
  EXPECT_EQ(log.at(0).at("target"), "b");
  EXPECT_THAT(log.dump(), Not(HasSubstr(unused)));
}

}  // namespace
