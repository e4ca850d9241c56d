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
  LifecycleWorkload(const Deployment& cluster, const node::cli::DemoSlack& slack)
      : cluster_(cluster), slack_(slack) {}

  void step() override { ASSERT_TRUE(cluster_.command(reads_++, channel_of(0), "list")); }

  // The last peer runs the release until the final stage.
  void check_stage(std::size_t upgraded) override {
    if (upgraded == 0) return;
    const std::size_t peer = upgraded - 1;
    const std::string channel = channel_of(peer);
    for (const std::string& text : {std::string("declare Checkout is down sev 2"),
                                    "add roll back " + link_, std::string("note seen at noon")}) {
      ASSERT_THAT(cluster_.reply(peer, channel, text), testing::HasSubstr("Undo"));
    }
    await(cluster_, "the task on the last peer", [&] {
      return cluster_.reply(kLastPeer, channel, "list").find("roll back") != std::string::npos;
    });
    ASSERT_THAT(cluster_.reply(kLastPeer, channel, "1 !red"), testing::HasSubstr("!red"));
    await(cluster_, "the board of " + channel, [&] { return count_with(channel, "!red") == 1; });
  }

  // A released owner posts no notices, so they may have waited for the upgrade.
  void check_final() override {
    for (const std::size_t declarer : Deployment::kPeers) {
      const std::string channel = channel_of(declarer);
      await(cluster_, "the declaration in " + channel,
            [&] { return count_with(channel, "declared the incident") > 0; });
      await(cluster_, "the link on the board of " + channel,
            [&] { return count_with(channel, link_ + " · !red") == 1; });
      EXPECT_EQ(slack_.messages(channel).size(), 2U) << channel;
      for (const std::size_t peer : Deployment::kPeers) {
        const std::string timeline = cluster_.reply(peer, channel, "timeline");
        EXPECT_THAT(timeline, testing::ContainsRegex("declared the incident.*added #1.*at noon"));
        EXPECT_THAT(timeline, testing::HasSubstr("!red"));
      }
    }
  }

 private:
  static constexpr std::size_t kLastPeer = Deployment::kPeers.back();

  static std::string channel_of(std::size_t peer) { return "CLIFE" + std::to_string(peer); }

  [[nodiscard]] std::ptrdiff_t count_with(const std::string& channel,
                                          const std::string& text) const {
    return std::ranges::count_if(slack_.messages(channel), [&](const auto& message) {
      return message.blocks.find(text) != std::string::npos;
    });
  }

  const Deployment& cluster_;
  const node::cli::DemoSlack& slack_;
  const std::string link_ = "<https://ci.example.com/4127|deploy 4127>";
  std::size_t reads_ = 0;
};

}  // namespace

std::unique_ptr<UpgradeWorkload> lifecycle_workload(const Deployment& cluster,
                                                    const node::cli::DemoSlack& slack) {
  return std::make_unique<LifecycleWorkload>(cluster, slack);
}

}  // namespace tests
