// The replica's side of node/core/socket_request.h.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/engine/memory_store.h"
#include "node/replica/replica.h"
#include "tests/support/seed.h"

namespace {

// A replica whose wall clock is `skew` ahead of Slack's.
class SocketReplica {
 public:
  explicit SocketReplica(std::chrono::seconds skew,
                         node::Replica::Mode mode = node::Replica::Mode::kReadWrite)
      : now_{crdt::Instant(std::chrono::seconds(1'000)), crdt::WallTime(slack_time_ + skew)},
        replica_({.name = "a"}, tests::seed_of(1), now_, txn_, mode) {}

  node::HttpReply ask(const char* method, const char* target, const char* body = "") {
    node::Effects effects =
        step(node::HttpRequest{.listener = node::Listener::kSocket,
                               .method = method,
                               .target = target,
                               .timestamps = {std::to_string(slack_time_.count())},
                               .body = body});
    effects.append(step(node::BatchEnd{}));
    return effects.replies.at(0);
  }
  node::HttpReply add_task() {
    return ask("POST", "slash_commands",
               R"({"team_id":"T1","channel_id":"C1","user_id":"U1","command":"/ir",)"
               R"("text":"add disk full","trigger_id":"1.2"})");
  }
  int probe() { return ask("GET", "/readyz").status; }

  node::Effects step(const node::Event& event) { return replica_.step(now_, txn_, event); }
  void wait_a_second() {
    now_.steady += std::chrono::seconds(1);
    now_.wall += std::chrono::seconds(1);
    ++slack_time_;
  }
  auto committed_contents() {
    EXPECT_TRUE(store_.commit());
    return store_.contents();
  }

 private:
  std::chrono::seconds slack_time_{1'790'000'000};
  crdt::Now now_;
  node::MemoryStore store_;
  crdt::Transaction& txn_ = store_.begin();
  node::Replica replica_;
};

TEST(ReplicaSocket, StoredDataDependsOnSlacksTimeOnly) {
  SocketReplica punctual(std::chrono::seconds(0));
  SocketReplica skewed(std::chrono::hours(48));
  EXPECT_THAT(punctual.add_task().body, testing::HasSubstr("Added *#1*"));
  skewed.add_task();
  EXPECT_EQ(punctual.committed_contents(), skewed.committed_contents());
}

TEST(ReplicaSocket, AWrongClockKeepsTheConnectionButDrainingDoesNot) {
  SocketReplica replica(std::chrono::hours(48));
  for (int i = 0; i < 5; ++i) {
    replica.wait_a_second();
    EXPECT_EQ(replica.probe(), 200);
  }
  const auto readyz = replica.step(node::HttpRequest{.method = "GET", .target = "/readyz"});
  EXPECT_EQ(readyz.replies.at(0).body, "clock\n");
  replica.step(node::Draining{});
  EXPECT_EQ(replica.probe(), 503);
}

TEST(ReplicaSocket, AReadOnlyPeerIsNotReadyAndTellsTheUser) {
  SocketReplica replica(std::chrono::seconds(0), node::Replica::Mode::kReadOnly);
  EXPECT_EQ(replica.probe(), 503);
  const node::HttpReply reply = replica.add_task();
  EXPECT_EQ(reply.status, 200);
  EXPECT_THAT(reply.body, testing::HasSubstr("nothing was changed"));
}

}  // namespace
