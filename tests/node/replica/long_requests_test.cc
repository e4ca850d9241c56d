#include "node/replica/long_requests.h"

#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

struct LongQueue : testing::Test {
  using Order = slack::LongKind::Order;
  static constexpr slack::LongKind kShared{"", Order::kTakeTurns, 2};
  static constexpr slack::LongKind kOrdered{"", Order::kOneByOne, 2};
  static constexpr slack::LongKind kStored{"", Order::kDeliveries, 2};

  // Adds a request of two parts. Each takes a whole turn, and appends `name` to `ran`.
  bool add(const slack::LongKind& kind, char name, bool takes_alerts = true) {
    request.exchange = {static_cast<std::uint64_t>(name)};
    queue.set_current(&request);
    const auto part = [this, name](slack::Budget& budget) {
      budget.spend(slack::Budget::kTurn);
      ran += name;
      return std::ranges::count(ran, name) == 2;
    };
    return queue.add(kind, part, takes_alerts);
  }

  std::string after_turns(int count) {
    for (int i = 0; i < count; ++i) queue.run_turn(true);
    return ran;
  }

  node::HttpRequest request;
  node::LongRequests queue;
  std::string ran;
};

TEST_F(LongQueue, KindsShareOneBudgetAndHaveTheirOwnLimits) {
  ASSERT_TRUE(add(kShared, 'a') && add(kShared, 'b'));
  EXPECT_FALSE(add(kShared, 'c'));
  ASSERT_TRUE(add(kOrdered, 'x') && add(kOrdered, 'y'));
  EXPECT_EQ(after_turns(1), "a");
  EXPECT_EQ(after_turns(7), "axbxayby");
  EXPECT_TRUE(queue.idle(true));
}

TEST_F(LongQueue, OnlyADeliveryOutlivesItsClient) {
  ASSERT_TRUE(add(kShared, 'a') && add(kStored, 'd'));
  queue.cancel({'a'});
  queue.cancel({'d'});
  queue.run_turn(/*may_write=*/false);
  EXPECT_EQ(ran, "");
  EXPECT_EQ(after_turns(4), "dd");
}

TEST_F(LongQueue, WorkThatAJobAddsBelongsToItsRequest) {
  request.exchange = {7};
  queue.set_current(&request);
  const auto fail = [](slack::Budget&) -> bool { throw std::exception(); };
  const auto add_more = [&](slack::Budget&) { return queue.add(kOrdered, fail, true); };
  ASSERT_TRUE(queue.add(kShared, add_more, true));
  request.exchange = {8};
  EXPECT_THROW(after_turns(2), std::exception);
  EXPECT_EQ(queue.interrupted().value().exchange.value, 7U);
}

TEST_F(LongQueue, DeliveriesThatCannotWaitAreStoredAtOnceAndInOrder) {
  ASSERT_TRUE(add(kStored, 'a') && add(kStored, 'b') && add(kStored, 'c'));
  ASSERT_TRUE(add(kStored, 'd', /*takes_alerts=*/false));
  EXPECT_EQ(ran, "aabbccdd");
}

TEST(LongRequests, AReportAboutManyPeopleLetsOtherRequestsPass) {
  json file;
  for (int i = 0; i < 300; ++i) file["people"]["person" + std::to_string(i)] = {{"name", "A name"}};
  Pager team(file);
  for (const std::string path : {"/health", "/directory", "/on-call/warnings"}) {
    const auto exchange = team.cluster.submit(0, team.request("GET", path, {}, {}));
    team.cluster.run_batch(0);
    const auto other = team.cluster.submit(0, ReplicaCluster::get("/healthz"));
    team.cluster.run_batch(0);
    EXPECT_NE(team.cluster.reply(0, other), nullptr);
    EXPECT_EQ(team.cluster.reply(0, exchange), nullptr) << path;
    EXPECT_EQ(team.call("GET", path).status, 200);
  }
  EXPECT_THAT(team.read("/directory")["people"], SizeIs(302));
}

TEST(LongRequests, AReadOnlyPeerAnswersThem) {
  Pager team;
  team.fire();
  team.wait(1s);
  ASSERT_THAT(team.read("/firings")["firings"], SizeIs(1));
  team.cluster.store(0).set_disk_full(true);
  team.cluster.type(0, "add one");
  ASSERT_TRUE(team.cluster.driver(0).read_only());
  EXPECT_THAT(team.read("/firings")["firings"], SizeIs(1));
  for (const char* path : {"/incidents", "/health", "/directory", "/on-call/warnings"})
    EXPECT_EQ(team.call("GET", path).status, 200) << path;
}

}  // namespace
}  // namespace tests::paging
