// The work after a change is limited to what depends on it, and misses none of that.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

json rota_with(const json& person) {
  json layer{{"start", "2026-01-05T09:00"}, {"period", "1w"}};
  layer["participants"].push_back(person);
  return {{"zone", "UTC"}, {"layers", json::array({layer})}};
}

TEST(Rechecks, AnEditWarnsOfWhatItConcerns) {
  Shop team;
  json file = json::parse(R"({"services": {"shop": {"policy": "own"}},
"policies": {"own": {"steps": [{"notify": [{"schedule": "own-rota"}]}]}}})");
  file["schedules"] = {{"own-rota", rota_with("U1")}, {"other-rota", rota_with(nullptr)}};
  team.apply(file);
  team.trigger("Down");
  const json plan = team.apply({{"schedules", {{"own-rota", rota_with(nullptr)}}}});
  EXPECT_THAT(plan["warnings"].dump(),
              AllOf(HasSubstr("(the service shop) reach nobody"), Not(HasSubstr("other-rota"))));
  EXPECT_THAT(plan["effects"], SizeIs(1));
  EXPECT_THAT(team.apply({{"services", {{"new", {{"policy", "other-rota"}}}}}})["warnings"].dump(),
              HasSubstr("other-rota has a gap"));
}

TEST(Rechecks, AnIdleEscalationMovesOnWhenItsPersonLeaves) {
  Shop team(R"({"policies": {"checkout": {"steps": [
{"notify": [{"person": "U1"}], "wait": "1h"}, {"notify": [{"person": "U2"}]}]}}})");
  team.trigger("Down");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  json ann = json::parse(R"({"contacts": [{"ntfy": "ann"}]})");
  ann["deactivated"] = slack::timestamp_text(team.now() + 10s);
  team.apply({{"people", {{"U1", ann}}}});
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(AlertLists, ALongOneHasTheAlertsOfItsPages) {
  Shop team;
  for (int batch = 0; batch < 3; ++batch) {
    json events;
    for (int i = 0; i < 40; ++i) events.push_back({{"title", std::to_string(40 * batch + i)}});
    team.send_body(events.dump());
  }
  json paged;
  for (json next = ""; !next.is_null();) {
    const json page = team.read("/alerts?limit=50&after=" + next.get<std::string>());
    for (const json& alert : page["alerts"]) paged.push_back(alert);
    next = page["next"];
  }
  EXPECT_THAT(paged, SizeIs(120));
  EXPECT_EQ(team.read("/alerts")["alerts"], paged);
}

}  // namespace
}  // namespace tests::paging
