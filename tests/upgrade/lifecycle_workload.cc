// Declares one incident after each peer's upgrade, while the released peers replicate the data and
// may own the board. All peers read the first incident's tasks throughout.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/workload.h"

namespace tests {
namespace {

class LifecycleWorkload final : public UpgradeWorkload {
 public:
  LifecycleWorkload(const LocalCluster& cluster, const node::cli::DemoSlack& slack)
      : cluster_(cluster), slack_(slack) {}

  void step() override { ASSERT_TRUE(send_balanced(cluster_, ++reads_, channel_of(1), "list")); }

  // The last peer runs the release until the final stage.
  void check_stage(int upgraded) override {
    if (upgraded == 0) return;
    const int peer = upgraded;
    const std::string channel = channel_of(peer);
    for (const std::string& text : {std::string("declare Checkout is down sev 2"),
                                    "add roll back " + link_, std::string("note seen at noon")}) {
      ASSERT_THAT(reply_on(cluster_[peer], channel, text), testing::HasSubstr("Undo"));
    }
    await(cluster_, "the task on the last peer",
          [&] { return reply_on(cluster_[kLastPeer], channel, "list").contains("roll back"); });
    ASSERT_THAT(reply_on(cluster_[kLastPeer], channel, "1 !red"), testing::HasSubstr("!red"));
    await(cluster_, "the board of " + channel, [&] { return count_with(channel, "!red") == 1; });
  }

  void check_final() override {
    for (const int declarer : kThreePeers) {
      const std::string channel = channel_of(declarer);
      await(cluster_, "the declaration in " + channel,
            [&] { return count_with(channel, "declared the incident") > 0; });
      await(cluster_, "the link on the board of " + channel,
            [&] { return count_with(channel, link_ + " · !red") == 1; });
      EXPECT_EQ(slack_.messages(channel).size(), 2U) << channel;
      for (const int peer : kThreePeers) {
        const std::string timeline = reply_on(cluster_[peer], channel, "timeline");
        EXPECT_THAT(timeline, testing::ContainsRegex("declared the incident.*added #1.*at noon"));
        EXPECT_THAT(timeline, testing::HasSubstr("!red"));
      }
    }
  }

 private:
  static constexpr int kLastPeer = kThreePeers.back();

  static std::string channel_of(int peer) { return "CLIFE" + std::to_string(peer); }

  [[nodiscard]] std::ptrdiff_t count_with(const std::string& channel,
                                          const std::string& text) const {
    return std::ranges::count_if(slack_.messages(channel), [&](const auto& message) {
      return message.blocks.contains(text);
    });
  }

  const LocalCluster& cluster_;
  const node::cli::DemoSlack& slack_;
  const std::string link_ = "<https://ci.example.com/4127|deploy 4127>";
  int reads_ = 0;
};

}  // namespace

std::unique_ptr<UpgradeWorkload> lifecycle_workload(const LocalCluster& cluster,
                                                    const node::cli::DemoSlack& slack) {
  return std::make_unique<LifecycleWorkload>(cluster, slack);
}

}  // namespace tests
