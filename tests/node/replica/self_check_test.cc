// The peers' background checks, and what each peer learns of the others' results.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/node/admin/ask_admin.h"

namespace {

using namespace std::chrono_literals;

struct SharedHealth : testing::Test {
  SharedHealth() {
    EXPECT_TRUE(cluster.settle());
    for (std::size_t peer = 0; peer < 3; ++peer) measure(peer, 50'000);
  }

  void measure(std::size_t peer, std::uint64_t free_mib, std::uint64_t backup_seconds = 0) {
    EXPECT_TRUE(
        cluster.driver(peer).submit(node::SystemFacts{.disk_free_bytes = free_mib << 20,
                                                      .disk_bytes = std::uint64_t{100} << 30,
                                                      .disk_reserve_bytes = 100 << 20,
                                                      .backup = {backup_seconds}}));
    cluster.pass(2s);
  }

  nlohmann::json view(std::size_t peer = 0) {
    return nlohmann::json::parse(tests::ask_admin(cluster, peer, "GET", "/api/v1/cluster").body);
  }

  // Such as "full-disk b c(old);".
  std::string summary(std::size_t peer = 0) {
    std::string text;
    const nlohmann::json findings = view(peer)["peer_findings"];
    for (const nlohmann::json& finding : findings) {
      if (finding["name"] == "no-backup") continue;  // Most of the tests have it.
      text += finding.value("name", "");
      for (const nlohmann::json& holder : finding["peers"])
        text.append(" ")
            .append(holder.value("name", ""))
            .append(holder["old"] == true ? "(old)" : "");
      text += ';';
    }
    return text;
  }

  std::size_t bytes_sent() const {
    std::size_t bytes = 0;
    for (const auto& [peer, effects] : cluster.effects()) {
      for (const node::LinkSend& send : effects.sends) bytes += send.bytes.size();
    }
    return bytes;
  }

  tests::ReplicaCluster cluster{3, 1};
};

TEST_F(SharedHealth, AFindingAppearsOnceWithItsAgeUntilItEnds) {
  EXPECT_EQ(summary(), "");
  measure(2, 500);
  cluster.pass(100s);
  measure(2, 300);
  measure(1, 2'000);
  ASSERT_EQ(summary(), "nearly-full-disk b c;");
  EXPECT_NEAR(view()["peer_findings"].back()["peers"][1].value("age_seconds", 0), 106, 2);
  cluster.pass(60s);
  EXPECT_EQ(view()["peers"][2]["disk_free_bytes"], 300 << 20);
  measure(2, 50'000);
  EXPECT_EQ(summary(), "nearly-full-disk b;");
}

TEST_F(SharedHealth, APeerReportsItsFullDiskWithoutWriting) {
  cluster.pass(30s);
  cluster.store(2).set_disk_full(true);
  measure(2, 0);
  measure(1, 500);
  EXPECT_EQ(summary(), "nearly-full-disk b;full-disk c;");
  tests::ask_admin(cluster, 0, "PUT", "/config/key", R"({"value":1})");
  cluster.pass(20s);
  EXPECT_EQ(summary(), "nearly-full-disk b;full-disk c(old);");
  EXPECT_EQ(view(2)["status"]["read_only"], true);
  EXPECT_EQ(view(2)["peers"][2]["report"], "old");
}

TEST_F(SharedHealth, ADeadPeersReportOutlastsARestartOfAllOthers) {
  measure(2, 500, 3'600);
  for (const std::size_t peer : {2, 1, 0}) cluster.crash(peer);
  cluster.store(0).replace({});
  for (const std::size_t peer : {1, 0}) cluster.start(peer);
  cluster.pass(15s);
  EXPECT_EQ(summary(), "nearly-full-disk c(old);single-peer-duty c(old);");
  EXPECT_EQ(view()["peers"][2]["sole_duties"][0], "makes scheduled backups");
  measure(1, 50'000, 60);
  EXPECT_TRUE(view()["peers"][2]["sole_duties"].empty());
}

TEST_F(SharedHealth, NotesThatNoPeerMakesBackups) {
  cluster.pass(30s);
  EXPECT_THAT(view()["peer_findings"].dump(), testing::HasSubstr("no-backup"));
  measure(2, 50'000, 3'600);
  EXPECT_THAT(view()["peer_findings"].dump(), testing::Not(testing::HasSubstr("no-backup")));
}

TEST_F(SharedHealth, ABrokenLinkBetweenTwoOthersIsReported) {
  cluster.cut(1, 2);
  cluster.pass(190s);
  EXPECT_EQ(summary(), "unreachable-peer b;unreachable-peer c;");
}

TEST_F(SharedHealth, OnlyAPeersOwnFindingsOfFeaturesAreShared) {
  const auto applied = tests::ask_admin(cluster, 0, "POST", "/apply", R"({"version": 1,
      "people": {"U1": {"contacts": [{"ntfy": "ann"}]}},
      "policies": {"web": {"steps": [{"notify": [{"person": "U1"}, {"schedule": "gone"}]}]}}})");
  ASSERT_EQ(applied.status, 200) << applied.body;
  cluster.pass(65s);
  EXPECT_THAT(summary(), testing::HasSubstr("missing-provider a b c;"));
  EXPECT_THAT(summary(), testing::HasSubstr("unknown-schedule a;"));
}

TEST_F(SharedHealth, LastingFindingsCostNeitherTrafficNorWrites) {
  const auto traffic_in = [&](std::chrono::seconds time) {
    const std::size_t before = bytes_sent();
    cluster.pass(time);
    return bytes_sent() - before;
  };
  const std::size_t healthy = traffic_in(40s);
  for (std::size_t peer = 0; peer < 3; ++peer) measure(peer, 500);
  cluster.pass(8min);  // They raise one alert.
  const std::uint64_t commits = cluster.store(0).commits();
  EXPECT_LT(traffic_in(400s), healthy * 105 / 10);
  EXPECT_EQ(cluster.store(0).commits(), commits);
}

}  // namespace
