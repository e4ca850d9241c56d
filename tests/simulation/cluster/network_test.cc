#include "simulation/cluster/network.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace {

using namespace simulation;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

// Three nodes that record the events that they receive.
class Wire : public testing::Test, private NetworkUser {
 protected:
  Wire() { options.nodes = 3; }

  void SetUp() override {
    NetworkUser& user = *this;
    network.emplace(scheduler, user, coverage, options);
    network->dial(0, 1, "b");
    pass(1s);
    ASSERT_THAT(opened[0], SizeIs(1));
    ASSERT_THAT(opened[1], SizeIs(1));
  }

  void pass(Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) {
    }
  }

  void send_on(NodeIndex from, const std::string& bytes) {
    network->send(from, opened[from].front(), bytes);
  }

  Options options;
  Scheduler scheduler;
  Coverage coverage;
  std::optional<Network> network;
  std::set<NodeIndex> down;
  std::set<NodeIndex> dark;
  std::map<NodeIndex, std::vector<gossip::LinkId>> opened;
  std::map<NodeIndex, std::vector<std::string>> received;
  std::map<NodeIndex, std::vector<std::string>> closed;
  std::vector<std::string> failed;

 private:
  bool listens(NodeIndex node) override { return !down.contains(node) && powered(node); }
  bool powered(NodeIndex node) override { return !dark.contains(node); }
  void link_opened(NodeIndex node, gossip::LinkId link, const std::string&) override {
    opened[node].push_back(link);
  }
  void link_bytes(NodeIndex node, gossip::LinkId, crdt::Bytes bytes) override {
    received[node].push_back(bytes);
  }
  void link_closed(NodeIndex node, gossip::LinkId, const std::string& reason) override {
    closed[node].push_back(reason);
  }
  void dial_failed(NodeIndex, const std::string&, const std::string& reason) override {
    failed.push_back(reason);
  }
};

TEST_F(Wire, DeliversBytesInOrderWithAnyDelays) {
  network->conditions(0, 1).delay_mean = 50ms;
  std::vector<std::string> messages;
  for (int i = 0; i < 50; ++i) messages.push_back(std::to_string(i));
  for (const std::string& word : messages) send_on(0, word);
  pass(10s);
  EXPECT_EQ(received[1], messages);
}

TEST_F(Wire, DelaysBytesUntilAPartitionEnds) {
  network->block(0, 1);
  send_on(0, "hello");
  send_on(1, "world");
  pass(1min);
  EXPECT_THAT(received[1], IsEmpty());
  EXPECT_THAT(received[0], ElementsAre("world")) << "the cut goes one way";
  network->unblock(0, 1);
  pass(1s);
  EXPECT_THAT(received[1], ElementsAre("hello"));
}

TEST_F(Wire, OverlappingPartitionsEndWithTheLast) {
  network->block(0, 1);
  network->block(0, 1);
  network->unblock(0, 1);
  send_on(0, "hello");
  pass(1s);
  EXPECT_THAT(received[1], IsEmpty());
  network->unblock(0, 1);
  pass(1s);
  EXPECT_THAT(received[1], ElementsAre("hello"));
}

TEST_F(Wire, DeliversACloseAfterTheEarlierBytes) {
  send_on(0, "last words");
  network->close(0, opened[0].front());
  pass(1s);
  EXPECT_THAT(received[1], ElementsAre("last words"));
  EXPECT_THAT(closed[1], ElementsAre("the peer closed the connection"));
  EXPECT_THAT(closed[0], IsEmpty()) << "who closes knows";
  EXPECT_EQ(network->connections(), 0u);
}

TEST_F(Wire, SendingOnAHalfOpenConnectionCausesAReset) {
  network->drop_links_silently(1);
  pass(1min);
  EXPECT_THAT(closed[0], IsEmpty()) << "half-open: nobody knows";
  send_on(0, "anybody?");
  pass(1s);
  EXPECT_THAT(closed[0], ElementsAre("reset by peer"));
  EXPECT_EQ(network->connections(), 0u);
}

TEST_F(Wire, SendingToAHostWithoutPowerGetsNoResponse) {
  network->drop_links_silently(1);
  dark.insert(1);
  send_on(0, "anybody?");
  pass(1min);
  EXPECT_THAT(closed[0], IsEmpty());
}

TEST_F(Wire, ADialIsRefusedOrTimesOut) {
  down.insert(1);
  network->dial(0, 1, "b");
  pass(1s);
  EXPECT_THAT(failed, ElementsAre("connection refused"));
  network->block(2, 0);
  network->dial(0, 2, "c");
  pass(10s);
  EXPECT_THAT(failed, ElementsAre("connection refused", "no answer in time"));
}

TEST_F(Wire, SplitsTheFirstBytesIntoSmallReadsAndLosesNone) {
  network->conditions(0, 1).read_bytes_max = 1;
  const std::string messages(1'000, 'x');
  send_on(0, messages);
  pass(1s);
  EXPECT_THAT(received[1], SizeIs(Network::kDripsMax + 1));
  std::string all;
  for (const std::string& piece : received[1]) all += piece;
  EXPECT_EQ(all, messages);
}

TEST_F(Wire, AResetMayTruncateAFrameAndReachesBothEnds) {
  network->conditions(0, 1).reset_per_million = 1'000'000;
  send_on(0, "a frame");
  pass(1s);
  EXPECT_THAT(closed[0], ElementsAre("connection reset"));
  EXPECT_THAT(closed[1], ElementsAre("connection reset"));
  for (const std::string& piece : received[1]) EXPECT_LT(piece.size(), 7u);
}

TEST_F(Wire, ClosesALinkWhoseBacklogIsFull) {
  network->block(0, 1);
  send_on(0, std::string(Network::kBacklogBytesMax, 'x'));
  EXPECT_THAT(closed[0], IsEmpty());
  send_on(0, "x");
  EXPECT_THAT(closed[0], ElementsAre("the peer does not read what it is sent"));
}

}  // namespace
