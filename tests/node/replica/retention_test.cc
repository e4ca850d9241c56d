// Retention on three peers: all of them purge old records, and only records that every peer has.
#include "node/state/retention.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/records.h"
#include "tests/node/admin/ask_admin.h"
#include "tests/node/replica/services/shop.h"
#include "tests/support/replica_cluster.h"

namespace {

using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;
using tests::ReplicaCluster;
using namespace std::chrono_literals;

constexpr auto kKeep = 10min;

ReplicaCluster::Options short_memory(std::chrono::minutes keep = kKeep) {
  ReplicaCluster::Options options;
  options.retention = {keep, 1min, 10s, kKeep / 8};
  options.scrub_after = 20s;
  options.anti_entropy_every = 1min;
  return options;
}

ReplicaCluster::Options with_rare_probes(ReplicaCluster::Options options,
                                         std::chrono::seconds every) {
  options.configure = [every](std::size_t, node::ReplicaConfig& config) {
    tests::probe_rarely(config, every);
  };
  return options;
}

struct ReplicaRetention : testing::Test {
  explicit ReplicaRetention(std::chrono::minutes keep = kKeep)
      : cluster(3, 31, short_memory(keep)) {
    EXPECT_TRUE(cluster.settle());
  }

  // Lets time pass, with list commands on every running peer, which supply Slack's time.
  void pass(std::chrono::minutes time) {
    for (std::chrono::minutes passed{0}; passed < time; ++passed) {
      for (std::size_t node = 0; node < cluster.size(); ++node) {
        if (cluster.running(node)) cluster.type(node, "list");
      }
      cluster.pass(1min);
    }
  }

  json status(std::size_t node) {
    return json::parse(cluster.ask(node, ReplicaCluster::get("/status")).body);
  }

  // Counts the stored record rows, including those that the cutoff hides.
  std::size_t rows(std::size_t node) {
    std::size_t count = 0;
    for (const auto& [key, value] : cluster.store(node).contents()) {
      if (key >= crdt::keyspace::records() && key < crdt::keyspace::records_end()) ++count;
    }
    return count;
  }

  void expect_equal() {
    for (std::size_t node = 1; node < cluster.size(); ++node) {
      EXPECT_EQ(status(node)["state_hash"], status(0)["state_hash"]) << node;
      EXPECT_EQ(status(node)["records"], status(0)["records"]) << node;
    }
  }

  ReplicaCluster cluster;
};

TEST_F(ReplicaRetention, PurgesOldRecordsOnEveryPeerAndKeepsTasks) {
  cluster.type(0, "add disk full");
  pass(8min);
  cluster.type(1, "add router down");
  EXPECT_EQ(rows(2), 6u);
  pass(5min);
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(rows(node), 3u) << "two timeline records and an answer, of the second task";
    EXPECT_EQ(status(node)["records"], 3);
    EXPECT_EQ(status(node)["counters"]["records_purged"], 3);
    EXPECT_FALSE(status(node)["retention"].contains("waits_for"));
    EXPECT_EQ(status(node)["counters"]["compared_differed"], 0) << "nobody tells of it again";
    EXPECT_THAT(cluster.type(node, "list"), HasSubstr("disk full"));
  }
  expect_equal();
}

TEST_F(ReplicaRetention, AnOfflinePeerBlocksPurgingAndIsNamedInTheStatus) {
  cluster.type(0, "add disk full");
  pass(1min);
  cluster.crash(2);
  pass(15min);
  EXPECT_EQ(rows(0), 3u);
  EXPECT_THAT(status(0)["retention"]["waits_for"], ElementsAre("c"));
  EXPECT_THAT(status(1)["retention"]["waits_for"], ElementsAre("c"));
  cluster.start(2);
  pass(4min);
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(rows(node), 0u);
    EXPECT_FALSE(status(node)["retention"].contains("waits_for"));
  }
  expect_equal();
}

// A record that only one peer has is not purged before the others receive it, however old it is.
TEST_F(ReplicaRetention, AReturningPeersRecordsReachAllPeersBeforeThePurge) {
  for (const std::size_t other : {0, 1}) cluster.cut(2, other);
  cluster.type(2, "add typed alone");
  pass(15min);
  EXPECT_EQ(rows(0), 0u);
  EXPECT_EQ(rows(2), 3u);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(rows(0), 3u);
  pass(4min);
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(rows(node), 0u);
    EXPECT_THAT(cluster.type(node, "list"), HasSubstr("typed alone"));
  }
}

TEST_F(ReplicaRetention, ClocksThatAreYearsAheadPurgeNoRecentRecords) {
  cluster.type(0, "add disk full");
  for (std::size_t node = 0; node < 3; ++node) cluster.set_ahead(node, 24h * 3650);
  pass(6min);
  EXPECT_EQ(rows(0), 3u);
  EXPECT_EQ(rows(2), 3u);
}

TEST_F(ReplicaRetention, ExpiresWithoutSlack) {
  ASSERT_EQ(tests::ask_admin(cluster, 0, "POST", "/api/v1/incidents", R"({"title": "x"})").status,
            201);
  cluster.pass(kKeep - 10s);
  EXPECT_EQ(status(0)["records"], 1);
  cluster.pass(2min);
  EXPECT_EQ(status(0)["records"], 0);
  expect_equal();
}

TEST_F(ReplicaRetention, WithoutSlackAWrongClockAtMostDoublesThePace) {
  const auto declare = [&] {
    ASSERT_EQ(tests::ask_admin(cluster, 0, "POST", "/api/v1/incidents", R"({"title": "x"})").status,
              201);
  };
  declare();
  cluster.pass(5s);
  for (std::size_t node = 0; node < 3; ++node) {
    cluster.crash(node);
    cluster.set_ahead(node, 24h * 3650);
    cluster.start(node);
  }
  ASSERT_TRUE(cluster.settle());
  declare();
  cluster.pass(kKeep / 2 - 30s);
  EXPECT_EQ(status(0)["records"], 2);
  cluster.pass(3min);
  EXPECT_EQ(status(0)["records"], 1);
}

TEST_F(ReplicaRetention, WithoutSlackMakesUpForTheTimeThatItWasStopped) {
  ASSERT_EQ(tests::ask_admin(cluster, 0, "POST", "/api/v1/incidents", R"({"title": "x"})").status,
            201);
  cluster.pass(1min);
  for (std::size_t node = 0; node < 3; ++node) cluster.crash(node);
  cluster.pass(1h);
  for (std::size_t node = 0; node < 3; ++node) cluster.start(node);
  cluster.pass(kKeep / 2 + 1min);
  EXPECT_EQ(status(0)["records"], 0);
}

TEST(ReplicaRetentionTime, AWrongClockRemovesNoEndedAlert) {
  tests::paging::Shop team(R"({"safeguards": {"keep_ended": "10m"}})");
  team.wait(8min);
  team.trigger("Disk");
  team.recover("Disk");
  team.wait(1min);
  for (std::size_t node = 0; node < 3; ++node) team.cluster.set_ahead(node, 40 * 24h);
  team.wait(3min);  // Includes the first search for old alerts.
  for (std::size_t node = 0; node < 3; ++node) team.cluster.set_ahead(node, 0s);
  EXPECT_FALSE(team.listed("Disk").is_null());
}

TEST(ReplicaRetentionTime, OnePeersShorterRetentionPurgesNothingThatOthersKeep) {
  ReplicaCluster::Options options;
  options.retention = {48h, 1h, 10min};
  options.retention_of_first = node::RetentionConfig{node::kRetentionMin, 1h, 10min};
  ReplicaCluster cluster(2, 31, with_rare_probes(options, 2min));  // Node 0 owns the cutoff.
  ASSERT_TRUE(cluster.settle());
  cluster.type(0, "add one", "U1", "C1");
  const auto records_after = [&](std::chrono::hours time) {
    for (std::chrono::hours passed{0}; passed < time; ++passed) {
      for (const std::size_t node : {0, 1}) cluster.type(node, "list");
      cluster.pass(1h);
    }
    return json::parse(cluster.ask(0, ReplicaCluster::get("/status")).body)["records"];
  };
  EXPECT_EQ(records_after(node::kRetentionMin + 3h), 3);
  EXPECT_EQ(records_after(48h - node::kRetentionMin), 0) << "the longer retention has ended";
}

// The balancer may send nothing to the peer that owns the cutoff.
TEST(ReplicaRetentionTime, RequestsToOnePeerAreASufficientTimeSource) {
  for (std::size_t asked = 0; asked < 3; ++asked) {
    ReplicaCluster cluster(3, 31, with_rare_probes(short_memory(), 5s));
    ASSERT_TRUE(cluster.settle());
    for (int minute = 0; minute < 16; ++minute) {
      cluster.type(asked, "add number " + std::to_string(minute));
      cluster.pass(1min);
    }
    for (std::size_t node = 0; node < 3; ++node) {
      const auto counters =
          json::parse(cluster.ask(node, ReplicaCluster::get("/status")).body)["counters"];
      EXPECT_GT(counters["records_purged"], 0) << "asked " << asked << ", looked at " << node;
    }
  }
}

struct RetentionOfAnHour : ReplicaRetention {
  RetentionOfAnHour() : ReplicaRetention(1h) {}
};

// Such a cutoff comes from a faulty peer, or from an operator's request to a peer whose clock is
// years ahead.
TEST_F(RetentionOfAnHour, ATooRecentCutoffIsRefusedFromPushesAndScans) {
  cluster.type(0, "add disk full");
  ASSERT_TRUE(cluster.settle());
  const auto forget_all_at = [&](std::size_t node, std::uint64_t number) {
    node::HttpRequest request = ReplicaCluster::get("/forget");
    request.method = "POST";
    const auto in_a_year = cluster.now().wall + 24h * 365;
    const auto seconds = std::chrono::floor<std::chrono::seconds>(in_a_year.time_since_epoch());
    request.body = json{{"before", seconds.count() + static_cast<std::int64_t>(number)}}.dump();
    request.uuid = {number, 3};
    return cluster.ask(node, request).status;
  };
  cluster.set_ahead(2, 24h * 3650);
  cluster.pass(11min);  // Until the last Slack timestamp has expired.
  ASSERT_EQ(forget_all_at(2, 1), 400) << "both other peers supply the time";
  cluster.cut(1, 2);
  cluster.pass(11min);
  ASSERT_EQ(forget_all_at(2, 2), 200);
  cluster.pass(3s);
  EXPECT_GT(status(0)["peers"][1]["protocol_violations"], 0) << "the push";
  cluster.heal();
  cluster.pass(1min);
  for (std::size_t node = 0; node < 2; ++node) {
    EXPECT_EQ(status(node)["records"], 3);
    EXPECT_FALSE(status(node)["retention"].contains("since"));
    EXPECT_GT(status(node)["peers"][1]["protocol_violations"], 0);
    EXPECT_THAT(status(node)["roster_refused"].dump(),
                HasSubstr("c violated the protocol: its retention cutoff would purge"));
  }
  const auto before = status(0)["peers"][1]["protocol_violations"].get<int>();
  cluster.pass(1min);
  EXPECT_GT(status(0)["peers"][1]["protocol_violations"], before) << "the scans of later links";
  EXPECT_EQ(status(0)["records"], 3);
  cluster.type(0, "add router down");
  EXPECT_THAT(cluster.type(1, "list"), HasSubstr("router down")) << "the others go on";
}

TEST_F(ReplicaRetention, APeerThatRestartsBeforeItPurgesStillPurges) {
  cluster.type(0, "add disk full");
  pass(9min);
  for (int second = 0; second < 400 && !status(2)["retention"].contains("since"); ++second) {
    if (second % 60 == 0) pass(0min);
    for (std::size_t node = 0; node < 3; ++node) {
      if (second % 60 == 0) cluster.type(node, "list");
    }
    cluster.pass(100ms);
  }
  cluster.crash(2);
  cluster.start(2);
  pass(3min);
  EXPECT_EQ(rows(2), 0u);
  expect_equal();
}

// Injects random faults while users send commands. No store may lose a recent record, or one that
// another peer has not received. In the end, every old record must be purged everywhere.
class RetentionWorld {
 public:
  static constexpr std::size_t kNodes = 3;

  explicit RetentionWorld(std::uint64_t seed)
      : cluster_(kNodes, seed, with_rare_probes(short_memory(), 5s)) {
    EXPECT_TRUE(cluster_.settle());
  }

  void run(int steps) {
    for (int step = 0; step < steps; ++step) {
      act();
      pass(std::chrono::seconds(5 + cluster_.rng().below(90)));
    }
    cluster_.heal();
    for (std::size_t node = 0; node < kNodes; ++node) {
      cluster_.set_ahead(node, 0s);
      if (!cluster_.running(node)) cluster_.start(node);
    }
    EXPECT_TRUE(cluster_.settle());
    pass(kKeep + 5min);
    for (std::size_t node = 0; node < kNodes; ++node) {
      EXPECT_THAT(rows(node), testing::IsEmpty()) << node;
      const json status = json::parse(cluster_.ask(node, ReplicaCluster::get("/status")).body);
      EXPECT_EQ(status["records"], 0) << node;
    }
  }

  [[nodiscard]] std::size_t made() const { return made_; }

 private:
  void act() {
    const std::size_t node = cluster_.rng().below(kNodes);
    switch (cluster_.rng().below(7)) {
      case 0:
        return cluster_.cut(node, (node + 1) % kNodes);
      case 1:
        return cluster_.heal();
      case 2:
        if (cluster_.running(node)) cluster_.crash(node);
        return;
      case 3:
        if (!cluster_.running(node)) cluster_.start(node);
        return;
      case 4:
        return cluster_.set_ahead(node, std::chrono::hours(cluster_.rng().below(2) * 99'999));
      default:
        if (!cluster_.running(node)) return;
        cluster_.type(node, "add number " + std::to_string(++made_));
        return;
    }
  }

  void pass(std::chrono::seconds time) {
    for (std::chrono::seconds passed{0}; passed < time; passed += 5s) {
      for (std::size_t node = 0; node < kNodes; ++node) {
        if (typed_++ % 8 == 0 && cluster_.running(node)) cluster_.type(node, "list");
      }
      cluster_.pass(5s);
      for (std::size_t node = 0; node < kNodes; ++node) look(node);
    }
  }

  std::map<crdt::Bytes, crdt::WallTime> rows(std::size_t node) {
    std::map<crdt::Bytes, crdt::WallTime> found;
    for (const auto& [row, stored] : cluster_.store(node).contents()) {
      if (row < crdt::keyspace::records() || row >= crdt::keyspace::records_end()) continue;
      const auto value = crdt::verify_checksum(stored);
      const auto key = crdt::keyspace::tail_of(row);
      const auto origin = value ? node::origin_of(key, *value) : std::nullopt;
      if (origin) found.emplace(key, origin->made);
    }
    return found;
  }

  void look(std::size_t node) {
    const auto found = rows(node);
    had_[node].insert(found.begin(), found.end());
    for (const auto& [key, made] : had_[node]) {
      if (found.contains(key)) continue;
      EXPECT_LT(made, cluster_.now().wall - kKeep) << "it was young";
      for (const auto& others : had_) EXPECT_TRUE(others.contains(key)) << "one never had it";
    }
  }

  ReplicaCluster cluster_;
  std::array<std::map<crdt::Bytes, crdt::WallTime>, kNodes> had_;
  std::size_t made_ = 0;
  std::size_t typed_ = 0;
};

TEST(RetentionProperty, PurgesExactlyTheOldRecordsThatAllPeersHave) {
  std::size_t made = 0;
  for (std::uint64_t seed = 1; seed <= 12 && !testing::Test::HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RetentionWorld world(seed);
    world.run(40);
    made += world.made();
  }
  EXPECT_GT(made, 50u) << "else little was tried";
}

TEST(ReplicaRetentionText, FormatsCalendarDates) {
  EXPECT_EQ(node::date_text(crdt::WallTime(1'790'000'000s)), "2026-09-21");
  EXPECT_EQ(node::date_text(crdt::WallTime()), "1970-01-01");
}

}  // namespace
