// Which chains, and which sets of people, a rehearsal gets from a peer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/domain/rehearsal/copy.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

slack::rehearsal::Copy rehearsal_copy_of(Shop& team) {
  return slack::rehearsal::parse_copy(team.call("POST", "//rehearsal-copy").reply.body).value();
}

TEST(RehearsalCopy, ServicesWithOnePolicyShareAChain) {
  Shop team(R"({"services": {"cart": {"policy": "checkout"}, "office": {"policy": "managers"}}})");
  const auto copy = rehearsal_copy_of(team);
  ASSERT_EQ(copy.chains.size(), 2U);
  EXPECT_THAT(copy.chains[0].services, ElementsAre("cart", "shop"));
  EXPECT_THAT(copy.chains[0].staffings.at(0).times, ElementsAre(copy.range));
}

TEST(RehearsalCopy, ARoutesHoursDivideTheTimeBetweenTwoChains) {
  Shop team(R"({"services": {"shop": {"routes": [
      {"hours": {"zone": "UTC", "from": "09:00", "to": "17:00"}, "policy": "managers"}]}}})");
  std::vector<std::chrono::hours> totals;
  for (const auto& chain : rehearsal_copy_of(team).chains) {
    crdt::WallTime::duration total{0};
    for (const auto& [start, end] : chain.staffings.at(0).times) total += end - start;
    totals.push_back(std::chrono::round<std::chrono::hours>(total));
  }
  EXPECT_THAT(totals, ElementsAre(28 * 16h, 28 * 8h));
}

TEST(RehearsalCopy, EachPersonOfAStepThatTakesTurnsHasATurn) {
  Shop team(R"({"services": {"shop": {"policy": "managers"}}, "policies": {"managers": {"steps": [
      {"notify": [{"person": "U1"}, {"person": "U3"}], "take_turns": true}]}}})");
  EXPECT_EQ(rehearsal_copy_of(team).chains.at(0).staffings.at(0).turns, 2U);
}

TEST(RehearsalCopy, SaysThatHeldHoursAreLeftOut) {
  Shop team(R"({"services": {"shop": {
      "hours": {"zone": "UTC", "from": "09:00", "to": "17:00", "hold_urgent": true}}}})");
  EXPECT_THAT(rehearsal_copy_of(team).notes, ElementsAre(HasSubstr("shop is left out while")));
}

TEST(RehearsalCopy, NamesTheServicesThatWakeNobodyByDesign) {
  Shop team(R"({"services": {"new": {"policy": "managers", "trial": true},
                             "office": {"policy": "managers", "urgent": []}}})");
  const auto copy = rehearsal_copy_of(team);
  EXPECT_EQ(copy.chains.size(), 1U);
  EXPECT_THAT(copy.notes, ElementsAre(HasSubstr("on trial"), HasSubstr("urgent")));
}

}  // namespace
}  // namespace tests::paging
