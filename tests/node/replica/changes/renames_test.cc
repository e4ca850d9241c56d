// `renamed_from` carries everything over.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class Renaming : public testing::Test {
 protected:
  api::Answer rename(const char* section, const char* from, const char* to, std::size_t peer = 0) {
    api::Answer answer =
        team.call("POST", "//apply", {{section, {{to, {{"renamed_from", from}}}}}}, {.peer = peer});
    team.wait(1s);
    return answer;
  }
  std::string refusal_of(const char* file) {
    return team.call("POST", "//apply", json::parse(file)).body.value("error", "");
  }
  json stored(const std::string& section) {
    return team.read("/configuration?section=" + section)["value"];
  }

  Shop team{R"({"teams": {"ops": {"members": ["U1"]}},
      "schedules": {"days": {"team": "ops", "layers": [
          {"start": "2026-01-05", "period": "weekly", "participants": ["U1"]}]}},
      "policies": {"checkout": {"steps": [{"notify": [{"schedule": "days"}], "wait": "20s"},
                                          {"notify": [{"person": "U2"}]}]}}})"};
};

TEST_F(Renaming, AnEscalationGoesOnWithoutASecondRing) {
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(rename("services", "shop", "store").body["effects"], IsEmpty());
  EXPECT_THAT(rename("policies", "checkout", "till").body["effects"], IsEmpty());
  EXPECT_EQ(team.trigger("Disk")["service"], "store");
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  EXPECT_EQ(team.listed("Disk")["service"], "store");
  EXPECT_EQ(team.read("/services/store/tokens")["admins"][0]["name"], "monitor");
  EXPECT_EQ(team.read("/services/shop")["latest_delivery"]["token"], "monitor");
  EXPECT_EQ(team.doctor("route-to-nobody"), "");
}

TEST_F(Renaming, CommandsTakeAFormerName) {
  rename("schedules", "days", "main");
  rename("services", "shop", "store");
  EXPECT_THAT(team.ir("oncall days"), HasSubstr("<@U1>"));
  EXPECT_THAT(team.ir("oncall give days <@U2> 2h"), HasSubstr("Done"));
  EXPECT_THAT(team.ir("maintenance shop 1h"), HasSubstr("Maintenance holds"));
  team.ir("page days: help");
  team.wait(2s);
  EXPECT_THAT(team.news(), testing::Contains("ntfy bob"));
}

TEST_F(Renaming, WindowsAndLabelsFollowAService) {
  team.apply(json::parse(R"({"alerts": {"rules": [{"service": {"label": "app"}}]}})"));
  team.write("POST", "/maintenance", json::parse(R"({"duration": "1h", "services": ["shop"],
      "match": {"service": "sh*"}})"));
  rename("services", "shop", "store");
  rename("services", "store", "market");
  team.write("POST", "/alerts/generic", {{"title", "Disk"}, {"labels", {{"app", "shop"}}}});
  team.wait(2s);
  EXPECT_EQ(team.listed("Disk")["service"], "market");
  EXPECT_EQ(team.listed("Disk")["silence"]["reason"], "maintenance");
}

TEST_F(Renaming, ItCarriesWhatIsStoredAcrossAPartitionAndReportsALostEdit) {
  json edited = stored("schedules");
  edited["days"]["zone"] = "Asia/Tokyo";
  const api::Via ann{team.sign_in_from_slack("U1"), 2};
  team.split_off(2);
  json renamed = edited["days"];
  renamed.update({{"renamed_from", "days"}, {"zone", "Europe/Berlin"}});
  team.write("POST", "//apply", {{"schedules", {{"daytime", renamed}}}});
  team.write("POST", "/schedules/days/overrides",
             {{"person", "U3"}, {"end", "2099-01-01T00:00:00Z"}}, ann);
  team.write("POST", "//apply",
             {{"schedules", edited}, {"services", {{"shop", {{"policy", "days"}}}}}}, {.peer = 2});
  team.rejoin();
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.doctor("concurrent-values"), HasSubstr("the schedule days while it was"));
  team.write("DELETE", "//config/incident/schedules/days", {});
  EXPECT_EQ(team.doctor("concurrent-values"), "");
}

TEST(RenamingAndRemoval, TheRemovalWinsInBothOrdersAndAfterFurtherRenames) {
  for (const std::string last : {"sre", "infra", "ops"}) {
    for (const bool is_removal_first : {false, true}) {
      SCOPED_TRACE(last + (is_removal_first ? ", removal first" : ""));
      Shop team(R"({"teams": {"ops": {"managers": ["U1", "U2"]}},
          "rooms": {"ext": {"mattermost": "https://chat.test/hooks/1"}},
          "services": {"shop": {"keys": ["0123456789abcdef"]}}})");
      const auto apply = [&](std::size_t peer, const std::string& file) {
        team.write("POST", "//apply", json::parse(file), {.peer = peer});
        team.wait(1s);
      };
      const auto stored = [&](const std::string& section) {
        return team.read("/configuration?section=" + section)["value"];
      };
      const std::string removal = R"({"teams": {"ops": {"managers": ["U2", "U3"]}},
          "rooms": {"ext": null}, "services": {"shop": {"policy": "managers"}}})";
      team.split_off(2);
      if (is_removal_first) apply(2, removal);
      apply(0, R"({"teams": {"sre": {"renamed_from": "ops", "managers": ["U1"]}},
          "rooms": {"guests": {"renamed_from": "ext"}},
          "services": {"till": {"renamed_from": "shop", "name": "Till"}}})");
      apply(0, json{{"teams", {{last, {{"renamed_from", "sre"}}}}}}.dump());
      if (!is_removal_first) apply(2, removal);
      team.rejoin();
      team.wait(2s);
      EXPECT_EQ(stored("teams").dump(), "{\"" + last + R"(":{"managers":["U3"]}})");
      EXPECT_EQ(stored("services")["till"].dump(), R"({"name":"Till","policy":"managers"})");
      EXPECT_THAT(stored("rooms"), IsEmpty());
      EXPECT_EQ(team.doctor("concurrent-values"), "");

      apply(1, json{{"teams", {{last, {{"managers", {"U1"}}}}}},
                    {"rooms", {{"guests", {{"mattermost", "https://chat.test/hooks/2"}}}}}}
                   .dump());
      EXPECT_THAT(stored("teams")[last]["managers"], ElementsAre("U1"));
      EXPECT_THAT(stored("rooms"), SizeIs(1));
    }
  }
}

TEST_F(Renaming, AFileWithTheOldReferencesAppliesTwiceAndTheNameCanReturn) {
  const json file = json::parse(R"({"teams": {"sre": {"renamed_from": " OPS "}},
      "policies": {"till": {"renamed_from": "checkout"}},
      "services": {"shop": {"policy": "checkout", "name": "Web <shop>"}}})");
  EXPECT_THAT(team.apply(file)["changes"], SizeIs(4));
  EXPECT_THAT(team.apply(file)["changes"], IsEmpty());
  EXPECT_EQ(stored("schedules")["days"]["team"], "sre");
  EXPECT_EQ(stored("services")["shop"]["policy"], "till");
  rename("policies", "till", "checkout");
  EXPECT_EQ(stored("services")["shop"]["policy"], "checkout");
  team.trigger("Disk");
  EXPECT_EQ(team.last("ntfy").fields["title"], "SEV2 Web <shop>: Disk");
}

TEST_F(Renaming, MistakesAreRefusedWithTheirCause) {
  EXPECT_THAT(rename("schedules", "dyas", "x").reply.body, HasSubstr("did you mean days?"));
  EXPECT_THAT(rename("policies", "checkout", "managers").reply.body, HasSubstr("already a policy"));
  EXPECT_THAT(rename("people", "U1", "ann").reply.body, HasSubstr("only teams, rooms"));
  EXPECT_THAT(refusal_of(R"({"services": {"a": {"renamed_from": "shop"},
      "b": {"renamed_from": "shop"}}})"),
              HasSubstr("another entry"));
  team.apply({{"safeguards", {{"fallback", "days"}}}});
  EXPECT_THAT(rename("schedules", "days", "managers").reply.body,
              HasSubstr("would page the policy managers instead of the schedule days"));
  rename("services", "shop", "store");
  const char* outdated = R"({"services": {"shop": {"policy": "checkout"}}})";
  EXPECT_THAT(refusal_of(outdated), HasSubstr("shop was renamed to store"));
  team.apply({{"services", {{"store", nullptr}}}});
  EXPECT_EQ(refusal_of(outdated), "");
}

}  // namespace
}  // namespace tests::paging
