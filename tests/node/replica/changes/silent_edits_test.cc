// A change that would silence alerts gets a warning even if none of them has fired yet.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

json plan_of(Shop& team, const std::string& file) {
  return team.write("POST", "//apply?dry_run=true", json::parse(file));
}

std::string warnings_for(Shop& team, const std::string& file) {
  return plan_of(team, file).at("warnings").dump();
}

std::string paging_only(const std::string& match) {
  return R"({"services": {"shop": {"policy": "checkout", "routes": [{"match": )" + match +
         R"(, "policy": "checkout"}, {"match": {}, "notify": false}]}}})";
}

TEST(SilentEdits, AHeartbeatThatLacksTheLabelOfTheOnlyRouteThatPages) {
  Shop team(R"({"heartbeats": {"backup": {"every": "1d", "service": "shop"}}})");
  const std::string file = paging_only(R"({"env": "prod"})");
  const json plan = plan_of(team, file);
  EXPECT_THAT(plan.at("warnings").dump(), HasSubstr("These heartbeats would page nobody"));
  ASSERT_THAT(plan.at("effects"), SizeIs(1));
  EXPECT_EQ(plan["effects"][0].at("message"),
            "1 urgent alert of shop, \"The heartbeat backup\", would page nobody");
  team.apply(json::parse(file));
  EXPECT_THAT(team.warning("silent-heartbeat"), HasSubstr("backup"));
  team.apply(json::parse(R"({"heartbeats": {"backup":
      {"every": "1d", "service": "shop", "labels": {"env": "prod"}}}})"));
  EXPECT_EQ(team.warning("silent-heartbeat"), "");
}

TEST(SilentEdits, AMappingWhoseSeverityBecomesQuiet) {
  const auto source = [](const std::string& severity) {
    return R"({"sources": {"ci": {"title": "${name}", "severity": )" + severity + "}}}";
  };
  Shop team(source(R"("critical")"));
  EXPECT_THAT(warnings_for(team, source(R"("info")")), HasSubstr("all of its alerts become"));
  EXPECT_THAT(warnings_for(team, source(R"("error")")), Not(HasSubstr("$.sources")));
  team.apply(json::parse(source(R"("info")")));
  EXPECT_THAT(warnings_for(team, source(R"("info")")), Not(HasSubstr("$.sources")));
}

TEST(SilentEdits, ATeamThatIsEmptied) {
  Shop team(R"({"teams": {"web": {"members": ["U1"]}}, "policies": {"checkout": {"steps":
      [{"notify": [{"team": "web"}]}, {"notify": [{"person": "U2"}]}]}}})");
  EXPECT_THAT(warnings_for(team, R"({"teams": {"web": {"members": []}}})"),
              HasSubstr("Step 1 of the policy checkout is skipped"));
}

TEST(SilentEdits, AnEndedAlertCountsAtItsHighestSeverity) {
  Shop team;
  team.trigger("Disk", "critical");
  team.trigger("Disk", "warning");
  team.recover("Disk");
  const json plan =
      plan_of(team, R"({"services": {"shop": {"policy": "checkout", "urgent": []}}})");
  EXPECT_THAT(plan.at("effects").dump(), HasSubstr("would no longer be urgent"));
}

}  // namespace
}  // namespace tests::paging
