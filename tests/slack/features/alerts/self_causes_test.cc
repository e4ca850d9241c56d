// Which unreachable peers are trouble.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/fake/context.h"
#include "slack/features/alerts/self/causes.h"

namespace slack::alerts {
namespace {

std::vector<std::string> codes_due_after_an_hour(const PeerFacts& facts) {
  struct NamedContext : fake::Context {
    [[nodiscard]] std::vector<std::string> peer_names() const override { return {"a", "b"}; }
  } context;
  TroubleCauses causes(context);
  Troubles troubles;
  causes.add_to(troubles, facts);
  std::vector<std::string> codes;
  for (const Trouble& one : troubles) {
    if (one.due <= context.clock.steady + std::chrono::hours(1))
      codes.push_back(one.code + (one.urgent_since ? " (urgent)" : ""));
  }
  return codes;
}

TEST(SelfCauses, ADrainWakesNobody) {
  const OtherPeer active{.name = "b", .is_active = true};
  const OtherPeer drained{.name = "b"};
  EXPECT_THAT(codes_due_after_an_hour({.others = {active}}),
              testing::ElementsAre("lone-peer (urgent)"));
  EXPECT_THAT(codes_due_after_an_hour({.others = {drained}}), testing::IsEmpty());
  EXPECT_THAT(codes_due_after_an_hour({.is_active = false, .others = {active}}),
              testing::ElementsAre("dead-peer"));
}

}  // namespace
}  // namespace slack::alerts
