#include "node/admin/incident_events.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/admin/streams.h"
#include "node/state/records.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/timeline.h"
#include "tests/node/admin/ask_admin.h"
#include "tests/node/admin/stream_probe.h"
#include "tests/support/restart_with.h"

namespace {

using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::UnorderedElementsAreArray;
using tests::ReplicaCluster;
using tests::StreamProbe;

struct IncidentEvents : testing::Test {
  IncidentEvents() { EXPECT_TRUE(cluster.settle()); }

  // The data of the events of a complete replay.
  std::vector<json> replay(std::size_t peer, const std::string& query = "") {
    StreamProbe probe(cluster, peer, "/events?follow=false" + query);
    std::vector<json> events;
    for (const auto& [name, data] : probe.read()) {
      if (name == "incident") events.push_back(json::parse(data));
    }
    EXPECT_TRUE(probe.reply().streamed && probe.ended()) << probe.reply().body;
    return events;
  }

  // What release 0.1.0 stores for `/ir add old`.
  crdt::Record entry(std::uint64_t request) const {
    const slack::incident::Entry entry{{request, 1}, cluster.now().wall, "add", "add old", "U9",
                                       "T1",         "channel/T1/C1"};
    return node::timeline_record(entry.document, entry.asked_at, entry.request, encode(entry));
  }

  crdt::Record activity(std::uint64_t request, std::uint64_t clock, const char* text) const {
    const slack::incident::Event added{.after = text};
    return slack::incident::activity_record(
        "channel/T1/C1", {{request, 1}, cluster.now().wall, "U9", {1, clock}, {}, {added, added}});
  }

  void store(const std::vector<std::vector<crdt::Record>>& rows) {
    tests::restart_with(cluster, 0, [&](crdt::Repository& repository) {
      for (const auto& records : rows) ASSERT_TRUE(repository.apply({{}, records}));
    });
  }

  ReplicaCluster cluster{2, 7};
};

TEST_F(IncidentEvents, ReplaysThenGoesLiveWithTheSameEventsOnEveryPeer) {
  cluster.type(0, "add roll back", "U1");
  StreamProbe live(cluster, 1, "/events");
  EXPECT_THAT(live.read_lines({"type", "incident", "time", "actor", "number", "new"}),
              ElementsAre(testing::MatchesRegex("incident task.added T1/C1 2026-09-21T..:..:..Z "
                                                ".\"id\":\"U1\". 1 roll back"),
                          "synced"));
  cluster.cut(0, 1);
  cluster.type(0, "1 !done", "U2");
  cluster.type(1, "add page the team", "U2", "C2");
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_THAT(live.read_lines({"type"}),
              ElementsAre("incident task.added", "incident task.finished"));
  const std::vector<json> events = replay(0);
  ASSERT_EQ(events.size(), 3U);
  EXPECT_LT(events[0]["order"], events[1]["order"]);
  EXPECT_THAT(replay(1), UnorderedElementsAreArray(events));

  StreamProbe resumed(cluster, 1, "/events", live.last_id());
  EXPECT_THAT(resumed.read_lines({}), ElementsAre("synced"));
  StreamProbe elsewhere(cluster, 0, "/events", live.last_id());
  EXPECT_EQ(elsewhere.read().size(), 4U);
}

TEST_F(IncidentEvents, EachRequestAppearsOnceWhateverRecordsItLeft) {
  store({{entry(1)}, {entry(2)}, {activity(2, 9, "retry")}, {activity(2, 3, "first")}});
  const std::vector<json> events = replay(0);
  ASSERT_EQ(events.size(), 3U);
  EXPECT_EQ(events[0]["type"], "task.added");
  EXPECT_EQ(events[0]["command"], "add old");
  EXPECT_EQ(events[1]["new"], "first");
  EXPECT_EQ(events[1]["id"], "T1/C1/00000000000000020000000000000001/0");
  EXPECT_EQ(events[2]["id"], "T1/C1/00000000000000020000000000000001/1");
}

TEST_F(IncidentEvents, TheLowestVersionOfARequestWins) {
  std::map<std::string, json> seen;  // What each version added, as a reader collects them.
  for (const crdt::Record& record : {entry(2), activity(2, 9, "retry"), activity(2, 3, "first")}) {
    store({{record}});
    const json event = replay(0).at(0);
    seen[event["version"]] = event["new"];
  }
  ASSERT_EQ(seen.size(), 3U);
  EXPECT_EQ(seen.begin()->second, "first");
  EXPECT_EQ(seen.rbegin()->second, "old");
}

TEST_F(IncidentEvents, FiltersAndNeverShowsPurgedEvents) {
  cluster.type(0, "add secret");
  cluster.pass(std::chrono::seconds(2));
  const std::string now = std::to_string(slack::incident::unix_seconds(cluster.now().wall));
  cluster.type(0, "1 !done");
  cluster.type(0, "add other", "U1", "C11");
  EXPECT_EQ(replay(0, "&type=task.added").size(), 2U);
  EXPECT_EQ(replay(0, "&type=incident.*,task.finished").size(), 1U);
  EXPECT_EQ(replay(0, "&type=task.*&incident=T1/C1").size(), 2U);
  EXPECT_EQ(replay(0, "&since=" + now).size(), 2U);
  tests::ask_admin(cluster, 0, "POST", "/forget?wait=all", R"({"channel":"T1/C1"})");
  const std::vector<json> left = replay(1);
  ASSERT_EQ(left.size(), 1U);
  EXPECT_EQ(left[0]["new"], "other");
}

TEST_F(IncidentEvents, ALongReplayWaitsForItsReaderAndResumesWithinALogRow) {
  constexpr std::size_t kRequests = 300;
  std::vector<crdt::Record> row;
  for (std::size_t i = 1; i <= kRequests; ++i) row.push_back(activity(i, i, "text"));
  store({{entry(1'000)}, row});
  StreamProbe slow(cluster, 0, "/events");
  EXPECT_THAT(cluster.type(0, "list"), HasSubstr("blocks"));
  cluster.pass(std::chrono::milliseconds(100));
  slow.read_some(0);
  EXPECT_LT(slow.unread_bytes(), 2 * node::AdminStreams::kWindowBytes);
  const std::size_t received = slow.read_some().size();
  ASSERT_GT(received, 1U);
  StreamProbe resumed(cluster, 0, "/events", slow.last_id());
  EXPECT_EQ(resumed.read().size(), 2 * kRequests + 1);
  EXPECT_EQ(received + slow.read().size(), 1 + 2 * kRequests + 1);
}

TEST_F(IncidentEvents, RefusesReadersAndBadInput) {
  EXPECT_EQ(StreamProbe(cluster, 0, "/events", "", tests::kReader).reply().status, 403);
  for (const auto& [query, cause] :
       std::map<std::string, std::string>{{"type=task.add", "no event type"},
                                          {"type=task.added,", "no event type"},
                                          {"since=today", "Unix seconds"},
                                          {"incident=C1", "workspace and channel"},
                                          {"follow=1", "true or false"},
                                          {"types=task.added", "this route takes type"}}) {
    const node::HttpReply reply = StreamProbe(cluster, 0, "/events?" + query).reply();
    EXPECT_EQ(reply.status, 400) << query;
    EXPECT_THAT(reply.body, HasSubstr(cause));
  }
}

}  // namespace
