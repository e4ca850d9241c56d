// A change is previewed against the stored alerts.
#include "tests/node/replica/services/shop.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace tests::paging {
namespace {

std::vector<std::string> effects_of(Shop& team, const std::string& file, const api::Via& via = {}) {
  std::vector<std::string> messages;
  const json plan = team.write("POST", "/configuration?dry_run=true", json::parse(file), via);
  for (const json& effect : plan.at("effects")) messages.push_back(effect.at("message"));
  return messages;
}

std::string shop_with(const std::string& keys) {
  return R"({"services": {"shop": {"policy": "checkout", )" + keys + "}}}";
}

TEST(ChangePreview, NamesEachKindOfDifferenceAndNothingElse) {
  Shop team;
  team.trigger("Disk");
  team.recover("Disk");
  for (const auto& [file, result] : std::vector<std::pair<std::string, std::string>>{
           {shop_with(R"("trial": true)"), "would page nobody"},
           {shop_with(R"("urgent": ["critical"])"), "would no longer be urgent, and wake nobody"},
           {shop_with(R"("routes": [{"match": {}, "policy": "managers"}])"),
            "would page managers instead of checkout"},
           {R"({"alerts": {"rules": [{"ignore": true}]}})", "would page nobody"},
           {R"({"policies": {"checkout": null}, "safeguards": {"fallback": "managers"}})",
            "would page the fallback managers instead of checkout"},
           {R"({"policies": {"checkout": {"delay": "2h",
                "steps": [{"notify": [{"person": "U1"}]}]}}})",
            "would page nobody for the first 2h"},
           {R"({"people": {"U1": {"deactivated": "2020-01-01T00:00:00Z"},
                           "U2": {"deactivated": "2020-01-01T00:00:00Z"}}})",
            "would page nobody"}}) {
    EXPECT_THAT(effects_of(team, file), ElementsAre("1 urgent alert of shop, \"Disk\", " + result));
  }
  EXPECT_THAT(effects_of(team, shop_with(R"("name": "Shop", "close_after": "1d")")), IsEmpty());
}

TEST(ChangePreview, CountsProvidersWindowsAndTheTimeUntilSomeoneIsRung) {
  Shop team(R"({"people": {"kim": {"contacts": [{"ntfy": "kim"}]}},
      "rooms": {"ops": {"mattermost": "https://chat.test/hooks/1"}},
      "policies": {"checkout": {"steps": [{"notify": [{"person": "kim"}]}]}}})",
            [](slack::AppSettings& settings) {
              settings.of<slack::oncall::PagingSettings>().providers.erase("email");
            });
  team.trigger("Disk");
  for (const auto& [file, result] : std::vector<std::pair<std::string, std::string>>{
           {R"({"people": {"kim": {"email": "kim@example.com"}}})", "provider is not set up"},
           {R"({"people": {"kim": {"contacts": [{"ntfy": "kim", "after": "1h"}]}}})", "first 1h"},
           {R"({"policies": {"checkout": {"steps": [{"notify": [{"room": "ops"}], "wait": "12h"},
                {"notify": [{"person": "kim"}]}]}}})",
            "first 12h"},
           {R"({"maintenance": {"nightly": {"services": ["shop"],
                "hours": {"zone": "UTC", "from": "04:00", "to": "02:00"}}}})",
            "maintenance window nightly"},
           {R"({"services": {"shop": {"policy": "chekout"}}})", "chekout"}}) {
    const api::Answer answer = team.call("POST", "//apply?strict=true", json::parse(file));
    EXPECT_EQ(answer.status, 422) << file;
    EXPECT_THAT(answer.reply.body, HasSubstr(result));
  }
}

TEST(ChangePreview, StrictRefusesOnlyWhatSilencesAndTheWorstComesFirst) {
  Shop team;
  for (const char* key : {"Disk", "Queue"}) team.trigger(key);
  team.trigger("Down", "critical");
  const std::string silencing = shop_with(R"("routes": [
      {"match": {"severity": "critical"}, "notify": false}, {"match": {}, "policy": "managers"}])");
  EXPECT_THAT(effects_of(team, silencing),
              ElementsAre(HasSubstr("page nobody"), HasSubstr("2 urgent alerts of shop, such as")));
  EXPECT_EQ(team.call("POST", "//apply?strict=true", json::parse(silencing)).status, 422);
  EXPECT_FALSE(team.read("/configuration?section=services")["value"]["shop"].contains("routes"));
  EXPECT_EQ(
      team.call("POST", "//apply?strict=true", {{"services", {{"shop", {{"policy", "managers"}}}}}})
          .status,
      200);
}

TEST(ChangePreview, NamesNoPrivateAlertAndHidesItsCountFromAManager) {
  Shop team(R"({"teams": {"ops": {"managers": ["U2"]}}, "services": {"shop": {"team": "ops"}},
      "alerts": {"rules": [{"private": true, "lead": "U1"}]}})");
  team.trigger("Breach");
  const std::string file =
      shop_with(R"("team": "ops", "routes": [{"match": {}, "notify": false}])");
  EXPECT_THAT(effects_of(team, file), ElementsAre("1 urgent alert of shop would page nobody"));
  EXPECT_THAT(effects_of(team, file, {team.sign_in_from_slack("U2")}), IsEmpty());
  EXPECT_THAT(effects_of(team, R"({"alerts": {}})"),
              ElementsAre("1 urgent alert of shop would no longer be private"));
}

// A playbook that pages makes a preview try every alert. This one matches none.
TEST(ChangePreview, TryingOnlyTheAffectedAlertsFindsTheSameEffects) {
  Shop team(R"({"services": {"a": {"policy": "checkout"}, "b": {"policy": "managers"},
      "c": {"policy": "checkout", "routes": [{"match": {"env": "test"}, "service": "b"}]}},
      "alerts": {"rules": [{"service": {"label": "app"}}]}})");
  std::size_t effects = 0;
  SeededChoices choices(1);
  const auto any = [&](const std::vector<std::string>& all) {
    return all[choices.below(all.size())];
  };
  const auto any_policy = [&] { return any({"checkout", "managers", "none"}); };
  for (int step = 0; step < case_count(60, 600); ++step) {
    const std::string key = "Disk" + std::to_string(choices.below(12));
    if (choices.percent(20)) team.trigger(key);
    std::ignore = team.call(
        "POST", "/alerts/generic",
        {{"key", key},
         {"title", key},
         {"severity", "error"},
         {"status", any({"firing", "resolved"})},
         {"labels", {{"app", any({"a", " B", "c", "P-d"})}, {"env", any({"test", "prod"})}}}});
    json file;
    if (choices.percent(30)) {
      const json notify = json::array({{{"person", any({"U1", "U3"})}}});
      file["policies"][any_policy()] = {{"delay", any({"10m", "2h"})},
                                        {"steps", json::array({{{"notify", notify}}})}};
    } else {
      json& service =
          file["services"][any({"a", "b", "c", "p-d", "shop"})] = {{"policy", any_policy()}};
      if (choices.percent(20)) service["trial"] = true;
    }
    const std::vector<std::string> found = effects_of(team, file.dump());
    json wide = file;
    wide["playbooks"]["unused"] = {{"match", {{"service", "none"}}}, {"page", "managers"}};
    ASSERT_EQ(found, effects_of(team, wide.dump())) << file;
    effects += found.size();
    if (choices.percent(30)) team.write("POST", "/configuration", file);
  }
  EXPECT_GT(effects, 20);
}

// Such a file takes many parts, and the peer answers other requests between them.
TEST(ChangePreview, ALargeFileIsPlannedInPartsAndStoredWhole) {
  Shop team;
  json file;
  for (int number = 0; number < 1500; ++number)
    file["people"]["p" + std::to_string(number)] = {{"contacts", {{{"webhook", true}}}}};
  file["people"]["p999"]["zone"] = "Mars/Olympus";
  EXPECT_EQ(team.call("POST", "//apply", file).status, 400);
  EXPECT_FALSE(team.read("/configuration?section=people")["value"].contains("p0"));
  file["people"]["p999"].erase("zone");
  EXPECT_EQ(team.write("POST", "//apply", file)["changes"].size(), 1500);
  EXPECT_THAT(team.write("POST", "//apply", file)["changes"], IsEmpty());
}

TEST(ChangePreview, AStreamOfSmallChangesDoesNotPutOffALargeFile) {
  Shop team;
  json file;
  for (int number = 0; number < 1500; ++number)
    file["people"]["p" + std::to_string(number)] = {{"contacts", {{{"webhook", true}}}}};
  const auto exchange = team.cluster.submit(0, team.request("POST", "//apply", file, {}));
  int edits = 0;
  for (; edits < 30 && team.cluster.reply(0, exchange) == nullptr; ++edits) {
    const json edit{{"people", {{"U1", {{"name", "Ann " + std::to_string(edits)}}}}}};
    team.cluster.submit(0, team.request("POST", "/configuration", edit, {}));
    team.cluster.pass(1ms);
  }
  EXPECT_GT(edits, 1);
  ASSERT_NE(team.cluster.reply(0, exchange), nullptr);
  EXPECT_EQ(team.cluster.reply(0, exchange)->status, 200);
}

}  // namespace
}  // namespace tests::paging
