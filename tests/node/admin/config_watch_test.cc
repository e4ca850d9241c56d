#include "node/admin/config_watch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/admin/streams.h"
#include "tests/node/admin/ask_admin.h"
#include "tests/node/admin/stream_probe.h"

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using tests::ReplicaCluster;
using tests::StreamProbe;

struct ConfigWatch : testing::Test {
  ConfigWatch() { EXPECT_TRUE(cluster.settle()); }

  void set(std::size_t peer, const std::string& key, const std::string& value) {
    const std::string body = "{\"value\":" + value + "}";
    ASSERT_EQ(tests::ask_admin(cluster, peer, "PUT", "/config/" + key, body).status, 200);
  }

  void erase(std::size_t peer, const std::string& key) {
    ASSERT_EQ(tests::ask_admin(cluster, peer, "DELETE", "/config/" + key).status, 200);
  }

  static std::vector<std::string> lines(StreamProbe& probe) {
    return probe.read_lines({"key", "value", "code"});
  }

  ReplicaCluster cluster{2, 5};
};

TEST_F(ConfigWatch, SendsTheSnapshotThenChangesFromAnyPeer) {
  set(0, "a/1", "1");
  set(0, "a/gone", "1");
  erase(0, "a/gone");
  set(0, "b", "1");
  StreamProbe probe(cluster, 1, "/watch?prefix=a/", "", tests::kReader);
  EXPECT_EQ(probe.reply().content_type, "text/event-stream");
  EXPECT_THAT(lines(probe), ElementsAre("set a/1 1", "synced"));
  set(0, "b", "2");
  cluster.type(0, "add a task");
  set(1, "a/2", "2");
  erase(0, "a/1");
  EXPECT_THAT(lines(probe), ElementsAre("set a/2 2", "delete a/1"));
  set(0, "a/ts", "1712345678.000100");
  EXPECT_THAT(probe.read().at(0).data, HasSubstr("\"value\":1712345678.000100,"));
}

TEST_F(ConfigWatch, TheSameStoreContinuesAndAnotherResendsDeletionsToo) {
  for (const char* key : {"deleted", "changed", "same"}) set(0, key, "1");
  StreamProbe first(cluster, 0, "/watch");
  first.read();
  erase(0, "deleted");
  set(0, "changed", "2");
  set(0, "changed", "3");
  cluster.crash(0);
  cluster.start(0);
  ASSERT_TRUE(cluster.settle());
  StreamProbe same(cluster, 0, "/watch", first.last_id());
  EXPECT_THAT(lines(same), ElementsAre("delete deleted", "set changed 3", "synced"));
  StreamProbe other(cluster, 1, "/watch", first.last_id());
  EXPECT_THAT(lines(other), ElementsAre("set changed 3", "delete deleted", "set same 1", "synced"));
  StreamProbe other_prefix(cluster, 0, "/watch?prefix=s", same.last_id());
  EXPECT_THAT(lines(other_prefix), ElementsAre("set same 1", "synced"));
}

TEST_F(ConfigWatch, AnIdFromWithinTheSnapshotMissesNothing) {
  set(0, "a", "1");
  set(0, "b", "1");
  StreamProbe cut(cluster, 0, "/watch");
  while (cut.read_some(1).empty()) ASSERT_GT(cut.unread_bytes(), 0U);
  erase(0, "a");
  StreamProbe resumed(cluster, 0, "/watch", cut.last_id());
  EXPECT_THAT(lines(resumed), ElementsAre("delete a", "set b 1", "synced"));
}

TEST_F(ConfigWatch, AReaderThatFallsBehindCostsOneWindowAndGetsTheLatestValues) {
  const std::string padding = '"' + std::string(10'000, 'x') + '"';
  for (int key = 0; key < 10; ++key) set(0, "k" + std::to_string(key), padding);
  StreamProbe slow(cluster, 0, "/watch");
  for (int round = 0; round < 10; ++round) set(0, "k0", padding);
  set(0, "k0", "0");
  erase(0, "k9");
  slow.read_some(0);
  EXPECT_LT(slow.unread_bytes(), node::AdminStreams::kWindowBytes + 11'000);
  const std::vector<std::string> all = lines(slow);
  ASSERT_EQ(all.size(), 12U);
  EXPECT_THAT(std::vector(all.end() - 3, all.end()),
              ElementsAre("set k0 0", "delete k9", "synced"));
}

TEST_F(ConfigWatch, AKeepAliveMovesTheIdPastOtherChanges) {
  set(0, "k", "1");
  StreamProbe probe(cluster, 0, "/watch");
  probe.read();
  const node::StreamId before = node::parse_stream_id(probe.last_id()).value();
  cluster.type(0, "add a task");
  cluster.pass(node::AdminStreams::kKeepAliveEvery);
  EXPECT_THAT(probe.read(), IsEmpty());
  EXPECT_GT(node::parse_stream_id(probe.last_id()).value().cursor, before.cursor);
}

TEST_F(ConfigWatch, RefusesBadInput) {
  EXPECT_THAT(StreamProbe(cluster, 0, "/watch?prefix=a*").reply().body,
              HasSubstr("a prefix can have"));
  EXPECT_THAT(StreamProbe(cluster, 0, "/watch?key=a").reply().body,
              HasSubstr("this route takes prefix"));
  EXPECT_THAT(StreamProbe(cluster, 0, "/watch", "17").reply().body, HasSubstr("Last-Event-ID"));
  EXPECT_EQ(StreamProbe(cluster, 0, "/watch", "", "").reply().status, 401);
}

}  // namespace
