#include "simulation/cluster/api_network.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

namespace {

using namespace simulation;

class ApiNetworkTest : public testing::Test {
 protected:
  // Posts `count` messages and counts their statuses. Each has its own channel, to stay below the
  // rate limits.
  std::map<int, int> post(std::uint64_t count) {
    std::map<int, int> statuses;
    for (std::uint64_t i = 1; i <= count; ++i) {
      const std::string channel = "C" + std::to_string(++channels);
      network.call(0, 1, {{i}, "T1", "chat.postMessage", message_in(channel)},
                   [&](const node::ApiAnswer& answer) { ++statuses[answer.status]; });
    }
    while (!scheduler.idle()) scheduler.step(scheduler.now() + 1min);
    return statuses;
  }

  static std::string message_in(const std::string& channel) {
    return R"({"text":"x","channel":")" + channel + "\"}";
  }

  Scheduler scheduler;
  Coverage coverage;
  ApiNetwork network{Options{}, scheduler, coverage};
  std::uint64_t channels = 0;
};

TEST_F(ApiNetworkTest, AnswersEveryCallOnce) {
  EXPECT_EQ(post(20), (std::map<int, int>{{200, 20}}));
  EXPECT_EQ(network.slack().posted().size(), 20u);
}

TEST_F(ApiNetworkTest, ExecutesSomeUnansweredCalls) {
  network.conditions(0).lost_percent = 100;
  EXPECT_EQ(post(40), (std::map<int, int>{{0, 40}}));
  EXPECT_GT(network.slack().posted().size(), 5u);
  EXPECT_LT(network.slack().posted().size(), 35u);
}

TEST_F(ApiNetworkTest, ExecutesNothingWhileSlackIsDown) {
  network.conditions(0).down = true;
  EXPECT_EQ(post(20), (std::map<int, int>{{0, 20}}));
  EXPECT_TRUE(network.slack().posted().empty());
  network.reset_conditions();
  EXPECT_EQ(post(1), (std::map<int, int>{{200, 1}}));
}

TEST_F(ApiNetworkTest, DetectsACallBeforeRetryAfterHasPassed) {
  network.conditions(0).limited_percent = 100;
  const auto call = [this](std::uint64_t epoch) {
    network.call(0, epoch, {{9}, "T1", "chat.postMessage", message_in("C1")}, [](const auto&) {});
    while (!scheduler.idle()) scheduler.step(scheduler.now() + 1min);
  };
  EXPECT_EQ(post(2), (std::map<int, int>{{429, 2}}));  // Each channel has a limit of its own.
  EXPECT_FALSE(scheduler.step(scheduler.now() + 1min));
  call(1);
  call(2);  // A new epoch does not know of the 429.
  EXPECT_EQ(network.early_call(), "");
  call(2);  // The node may have made this call before it handled the 429.
  EXPECT_EQ(network.early_call(), "");
  EXPECT_EQ(coverage.count(Check::kRetryAfterIsObeyed), (CheckCount{1, 1}));
  scheduler.after(200ms, [] {});
  scheduler.step(scheduler.now() + 1s);
  call(2);
  EXPECT_THAT(network.early_call(), testing::HasSubstr("a calls chat.postMessage in C1"));
}

}  // namespace
