#include "node/state/metrics.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <sstream>

namespace {

using node::Status;
using testing::HasSubstr;
using testing::Not;

Status example() {
  Status status;
  status.name = "west";
  status.epoch = {0xabc};
  status.complete = true;
  status.log_head = 7;
  status.digest = {2, 3, 0xff};
  status.conflicts = 1;
  status.peers = {{"east", "east:1", "linked", 5, 6, 2}, {"north", "north:1", "down", 0, 0, 0}};
  status.counters = {{"changes", 4}};
  return status;
}

TEST(ReplicaStatus, TheJsonHasEveryField) {
  const auto json = nlohmann::json::parse(to_json(example()));
  EXPECT_EQ(json["name"], "west");
  EXPECT_EQ(json["run"], "0000000000000abc");
  EXPECT_EQ(json["log_head"], 7);
  EXPECT_EQ(json["documents"], 2);
  EXPECT_EQ(json["records"], 3);
  EXPECT_EQ(json["state_hash"], "00000000000000ff");
  EXPECT_EQ(json["read_only"], false);
  EXPECT_EQ(json["complete"], true);
  EXPECT_EQ(json["conflicts"], 1);
  ASSERT_EQ(json["peers"].size(), 2u);
  EXPECT_EQ(json["peers"][0]["state"], "linked");
  EXPECT_EQ(json["peers"][0]["their_cursor"], 5);
  EXPECT_EQ(json["peers"][0]["our_cursor"], 6);
  EXPECT_EQ(json["peers"][0]["lag"], 2);
  EXPECT_EQ(json["counters"]["changes"], 4);
}

TEST(ReplicaStatus, RetentionShowsDatesAndNamesTheBlockingPeers) {
  using std::chrono::hours;
  Status status = example();
  status.retention.keep = hours(24 * 365);
  EXPECT_EQ(nlohmann::json::parse(to_json(status))["retention"].dump(), "{\"days\":365}");
  status.retention.before = crdt::WallTime(hours(24 * 20'000));
  status.retention.oldest = crdt::WallTime(hours(24 * 20'001));
  status.retention.documents = 2;
  status.retention.waits_for = {"north"};
  const auto json = nlohmann::json::parse(to_json(status))["retention"];
  EXPECT_EQ(json["since"], "2024-10-04");
  EXPECT_EQ(json["oldest"], "2024-10-05");
  EXPECT_EQ(json["forgotten"], 2);
  EXPECT_EQ(json["waits_for"], nlohmann::json::array({"north"}));
  const std::string metrics = to_prometheus(status);
  EXPECT_THAT(metrics, HasSubstr("muster_records_since_seconds 1728000000\n"));
  EXPECT_THAT(metrics, HasSubstr("muster_oldest_record_seconds 1728086400\n"));
  EXPECT_THAT(metrics, HasSubstr("muster_retention_waits_for_peers 1\n"));
}

TEST(ReplicaStatus, BackupsAndDrainedPeersAreInTheJsonAndTheMetrics) {
  Status status = example();
  status.peers[1].public_key.bytes.fill(1);
  status.member_states[status.peers[1].public_key] = "draining";
  status.system.emplace().backup = {3600, 1'700'000'000, "HTTP 403"};
  const auto json = nlohmann::json::parse(to_json(status));
  EXPECT_FALSE(json["peers"][0].contains("member_state"));
  EXPECT_EQ(json["peers"][1]["member_state"], "draining");
  EXPECT_EQ(json["backup"].dump(),
            R"({"error":"HTTP 403","interval_seconds":3600,"last_success":1700000000})");
  const std::string metrics = to_prometheus(status);
  for (const char* line :
       {"muster_peer_draining{peer=\"east\"} 0\n", "muster_peer_draining{peer=\"north\"} 1\n",
        "muster_backup_interval_seconds 3600\n", "muster_backup_failing 1\n",
        "muster_backup_last_success_timestamp_seconds 1700000000\n"}) {
    EXPECT_THAT(metrics, HasSubstr(line));
  }
}

TEST(ReplicaStatus, OmitsValuesThatWereNotCounted) {
  Status status = example();
  status.conflicts.reset();
  EXPECT_FALSE(nlohmann::json::parse(to_json(status)).contains("conflicts"));
  EXPECT_THAT(to_prometheus(status), Not(HasSubstr("conflicts")));
}

TEST(ReplicaStatus, MetricsAgreeWithTheJson) {
  const std::string text = to_prometheus(example());
  EXPECT_THAT(text, HasSubstr("muster_log_head 7\n"));
  EXPECT_THAT(text, HasSubstr("muster_complete 1\n"));
  EXPECT_THAT(text, HasSubstr("muster_conflicts 1\n"));
  EXPECT_THAT(text, HasSubstr("muster_peer_linked{peer=\"east\"} 1\n"));
  EXPECT_THAT(text, HasSubstr("muster_peer_linked{peer=\"north\"} 0\n"));
  EXPECT_THAT(text, HasSubstr("muster_peer_lag_rows{peer=\"east\"} 2\n"));
  EXPECT_THAT(text, HasSubstr("muster_changes_total 4\n"));
}

TEST(ReplicaStatus, OmitsAPeersMetricIfItsValueIsUnknown) {
  Status status = example();
  status.peers[0].lag_unknown = true;
  EXPECT_THAT(to_prometheus(status), Not(HasSubstr("muster_peer_lag_rows{peer=\"east\"}")));
}

TEST(ReplicaStatus, EveryMetricHasItsHelpAndTypeOnceAndBeginsWithMuster) {
  Status status = example();
  status.counters = node::Counters{}.by_name();
  status.system.emplace();
  std::istringstream lines(to_prometheus(status));
  std::set<std::string> typed;
  std::string explained;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("# HELP ")) {
      explained = line.substr(7, line.find(' ', 7) - 7);
      EXPECT_TRUE(line.ends_with('.')) << line;
    } else if (line.starts_with("# TYPE ")) {
      EXPECT_EQ(explained, line.substr(7, line.find(' ', 7) - 7));
      const std::string name = line.substr(7, line.find(' ', 7) - 7);
      EXPECT_TRUE(typed.insert(name).second) << line;
      EXPECT_TRUE(name.starts_with("muster_")) << line;
    } else {
      EXPECT_TRUE(typed.contains(line.substr(0, line.find_first_of("{ ")))) << line;
    }
  }
  EXPECT_GE(typed.size(), 40u);
}

TEST(ReplicaStatus, ReportsTroubleAndKeepsTheMetricsOfTheReleasedAlertRules) {
  Status status = example();
  status.corruption.found = 6;
  status.corruption.repaired = 5;
  status.corruption.lost = 1;
  status.duplicate_identity = status.peers[0].duplicate_identity = true;
  status.unknown_peer = "ab12";
  status.peers[0].suffix = 'e';
  status.peers[0].violations = 3;
  status.peers[0].is_too_old = true;
  const auto json = nlohmann::json::parse(to_json(status));
  EXPECT_EQ(json.at("corruption_found"), 6);
  EXPECT_EQ(json.at("corruption_repaired"), 5);
  EXPECT_EQ(json.at("corruption_lost"), 1);
  EXPECT_EQ(json.at("task_suffix"), "a");
  EXPECT_EQ(json.at("duplicate_identity"), true);
  EXPECT_EQ(json.at("unknown_peer"), "ab12");
  const nlohmann::json& peer = json.at("peers").at(0);
  EXPECT_EQ(peer.at("task_suffix"), "e");
  EXPECT_EQ(peer.at("duplicate_identity"), true);
  EXPECT_EQ(peer.at("protocol_violations"), 3);
  EXPECT_EQ(peer.at("too_old"), true);

  const std::string metrics = to_prometheus(status);
  for (const std::string line :
       {"corruption_found_total 6", "damage_found_total 6", "corruption_repaired_total 5",
        "corruption_lost_total 1", "damage_lost_total 1",
        "peer_protocol_violations{peer=\"east\"} 3"}) {
    EXPECT_THAT(metrics, HasSubstr("\nmuster_" + line + "\n"));
  }
}

}  // namespace
