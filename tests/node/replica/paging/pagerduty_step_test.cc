// A step of a policy that notifies a service of PagerDuty.
#include <set>

#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

const json kPagerDutyPolicy = json::parse(R"({"policies": {"checkout": {"steps": [
    {"notify": [{"pagerduty": "shop"}], "wait": "1m"}, {"notify": [{"person": "U2"}]}]}}})");

std::vector<std::string> resolved_in_pagerduty(const Pager& team) {
  std::vector<std::string> keys;
  for (const Request& one : team.requests) {
    if (one.accepted && one.fields.is_object() &&
        one.fields.value("event_action", "") == "resolve") {
      keys.push_back(one.fields["dedup_key"]);
    }
  }
  return keys;
}

TEST(PagerDutyStep, ItsLinkAcknowledgesThePageAndResolvesTheEvent) {
  Pager team(kPagerDutyPolicy);
  team.fire();
  team.wait(2s);
  const Request event = team.last("pagerduty");
  EXPECT_THAT(event.fields["payload"].value("summary", ""), HasSubstr("SEV1: HighErrorRate"));
  EXPECT_EQ(team.open("POST", event.link()).status, 200);
  team.wait(2min);
  EXPECT_THAT(team.received(), ElementsAre("pagerduty a"));
  EXPECT_THAT(resolved_in_pagerduty(team), ElementsAre(event.fields["dedup_key"]));
}

TEST(PagerDutyStep, EachPageOfAStormIsAnEventOfItsOwn) {
  Pager team(kPagerDutyPolicy);
  for (int i = 0; i < 8; ++i) team.fire("group" + std::to_string(i));
  team.wait(3s);
  std::set<std::string> keys;
  for (const Request& one : team.requests) keys.insert(one.fields.value("dedup_key", ""));
  EXPECT_THAT(keys, SizeIs(8));
  EXPECT_THAT(team.received(), SizeIs(8));
}

TEST(PagerDutyStep, TheEventIsResolvedDaysLaterDespiteARateLimit) {
  Pager team(kPagerDutyPolicy);
  team.apply({{"safeguards", {{"repeat_after", "never"}}}});  // A later round is another event.
  const json alert = team.alert("web1", {{"severity", "critical"}});
  team.deliver({alert});
  team.wait(7min);
  EXPECT_THAT(team.received(), ElementsAre("pagerduty a", "ntfy bob"));
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 72h);
  team.wait(5s);
  int refusals = 4;
  team.fault = [&](const Request&) {
    return refusals-- > 0 ? std::optional(slack::HttpResult{429, 10s}) : std::nullopt;
  };
  team.deliver({team.ended(alert)});
  team.wait(2min);
  EXPECT_THAT(resolved_in_pagerduty(team), ElementsAre(team.last("pagerduty").fields["dedup_key"]));
}

TEST(PagerDutyStep, ARefusedKeyIsNamedAsTheCause) {
  Pager team(kPagerDutyPolicy);
  team.fault = [](const Request&) { return slack::HttpResult{400, {}, {}, "Invalid routing key"}; };
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("Invalid routing key"));
}

TEST(PagerDutyStep, AServiceWithoutAKeyIsReportedAndTheNextStepFollows) {
  Pager team;
  json file = kPagerDutyPolicy;
  file["policies"]["checkout"]["steps"][0]["notify"][0]["pagerduty"] = "other";
  EXPECT_THAT(team.apply(file)["warnings"].dump(), HasSubstr("PagerDuty service other"));
  team.fire();
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_EQ(team.only().mentions("could not page @pagerduty/other"), 1);
}

}  // namespace
}  // namespace tests::paging
