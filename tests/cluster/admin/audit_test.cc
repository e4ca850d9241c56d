// `muster audit` against real peers, including the changes that need an operator key.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cluster/cluster.h"
#include "tests/cluster/roster_cluster.h"
#include "tests/support/places.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(AuditCommand, ShowsWhoRanACommandOnAnotherPeer) {
  tests::Cluster cluster;
  ASSERT_EQ(cluster.problem(), "");
  const auto config = [&](int peer) {
    return (cluster.peers().folder_of(peer) / "config.json").string();
  };
  const auto set = [&](const std::string& user, const std::string& key) {
    tests::Process process({"/usr/bin/env", "SUDO_USER=" + user, tests::muster_binary(), "config",
                            "set", key, "1", "--wait", "all", "--timeout", "60s", "--config",
                            config(1)});
    EXPECT_EQ(process.finish(), 0) << process.output();
  };
  const auto audit = [&](std::vector<std::string> words, int code = 0) {
    words.insert(words.begin(), {"audit", "--config", config(2)});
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
  tests::RosterCluster cluster;
  ASSERT_TRUE(cluster.serve("a"));
  const auto run = [&](const std::vector<std::string>& words) {
    const tests::CommandResult ran = cluster.operate(words);
    EXPECT_EQ(ran.code, 0) << ran.output;
  };
  const auto entries = [&] {
    const tests::CommandResult ran =
        cluster.muster({"audit", "--json", "--config", cluster.dir("a") + "/config.json"});
    return nlohmann::json::parse(ran.output).at("entries");
  };
  ASSERT_EQ(cluster.join("b", cluster.invite()).code, 0);
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.eventually([&] { return cluster.get("b", "/readyz") == "ready\n"; }));
  ASSERT_TRUE(cluster.settle({"a", "b"}));
  const std::string unused = cluster.invite();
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
