// Which unreachable peers and which findings are trouble.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/fake/context.h"
#include "slack/features/alerts/self/causes.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {
namespace {

std::vector<std::string> codes_due_after_an_hour(const PeerFacts& facts,
                                                 const Findings& found = {}) {
  struct NamedContext : fake::Context {
    Findings findings;
    [[nodiscard]] const Findings* own_findings() const override { return &findings; }
    [[nodiscard]] std::vector<std::string> peer_names() const override { return {"a", "b"}; }
  } context;
  context.findings = found;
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

TEST(SelfCauses, AFindingSaysWhenItRaisesAnAlertEvenInAListOfWarnings) {
  Findings findings;
  nlohmann::json response;
  for (const auto& [code, when] : {std::pair{"lasts", SelfAlert::kIfItLasts},
                                   {"each", SelfAlert::kForEachPeer},
                                   {"day", SelfAlert::kAfterADay},
                                   {"paging", SelfAlert::kByPaging},
                                   {"never", SelfAlert::kNever}}) {
    findings.push_back(with_self_alert(when, {code, "It is broken", "Repair it"}));
    response["warnings"].push_back(warning_of(findings.back()));
  }
  EXPECT_TRUE(listed_warnings(response) == findings);
  EXPECT_THAT(codes_due_after_an_hour({}, findings), testing::ElementsAre("lasts", "each"));
}

}  // namespace
}  // namespace slack::alerts
