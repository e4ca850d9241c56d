// What is in use cannot be deleted unnoticed, and one team cannot silence another.
#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {
namespace {

class References : public testing::Test {
 protected:
  json apply(const char* file) { return team.apply(json::parse(file)); }
  api::Answer save(const char* person, const char* file) {
    return team.call("POST", "/configuration", json::parse(file), team.as(person));
  }
  void override_pay(const json& person, const api::Via& via = {}) {
    team.write("POST", "/schedules/pay/overrides",
               {{"person", person}, {"end", "2099-01-01T00:00:00Z"}}, via);
  }

  Company team;
};

TEST_F(References, TheConsoleKeepsWhatIsInUseAndApplyNamesIt) {
  override_pay("max");
  const std::string token = team.write("POST", "/services/pay/tokens", json::object())["name"];
  team.write("POST", "/services/pay/test-alert", json::object());
  apply(R"({"safeguards": {"fallback": "pay"}})");
  for (const auto& [file, users] : std::vector<std::pair<const char*, std::string>>{
           {R"({"schedules": {"pay": null}})", "1 override and the policy pay"},
           {R"({"policies": {"pay": null}})", "safeguards.fallback and the service pay"},
           {R"({"services": {"pay": null}})", "1 firing alert and the token " + token}}) {
    for (const char* person : {"mia", "oda"}) {
      const api::Answer answer = save(person, file);
      EXPECT_EQ(answer.status, 422);
      EXPECT_THAT(answer.reply.body, HasSubstr(users));
    }
    EXPECT_THAT(team.write("POST", "//apply?dry_run=true", json::parse(file))["warnings"].dump(),
                HasSubstr(users));
  }
  EXPECT_EQ(save("max", R"({"services": {"web": null}, "policies": {"web": null}})").status, 200);
}

TEST_F(References, AManagerCannotTakeOrRenameWhatIsAnothers) {
  apply(R"({"teams": {"search": {}}, "alerts": {"rules": [{"page": "later"}, {"page": "pay"}]}})");
  for (const char* file :
       {R"({"services": {"search": {"team": "pay", "policy": "pay"}}})",
        R"({"services": {"search": {"renamed_from": "pay"}}})",
        R"({"schedules": {"later": {"team": "pay", "layers": []}}})",
        R"({"services": {"mine": {"renamed_from": "web"}}})",
        R"({"services": {"mine": {"renamed_from": "web", "team": "pay", "policy": "pay"}}})",
        R"({"teams": {"mine": {"renamed_from": "pay"}}})"}) {
    EXPECT_EQ(save("mia", file).status, 403) << file;
  }
  EXPECT_THAT(save("mia", R"({"policies": {"till": {"renamed_from": "pay"}}})").body["changes"],
              SizeIs(1));
  EXPECT_EQ(team.read("/configuration?section=alerts")["value"]["rules"][1]["page"], "till");
}

TEST_F(References, BothSidesAreToldOfAChangeToASharedPolicy) {
  apply(R"({"services": {"web": {"team": "web", "policy": "pay"}}})");
  const api::Answer answer = save("mia", R"({"policies": {"pay": {"team": "pay", "delay": "24h",
      "steps": [{"notify": [{"schedule": "pay"}]}]}}})");
  EXPECT_THAT(answer.body["shared_with"].dump(), HasSubstr("the service web of the team web"));
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("email max@example.com"));
  EXPECT_THAT(team.message(),
              AllOf(HasSubstr("Mia Roy has changed the policy pay"), HasSubstr("delay: 24h")));
}

TEST_F(References, AServiceOrATeamThatOthersPageIsSharedToo) {
  apply(R"({"services": {"till": {"team": "pay", "policy": "pay"},
                         "web": {"team": "web", "policy": "till"}},
      "policies": {"web": {"team": "web", "steps": [{"notify": [{"team": "pay"}]}]}}})");
  for (const char* file : {R"({"schedules": {"pay": {"team": "pay", "layers": []}}})",
                           R"({"services": {"till": {"team": "pay", "policy": "web"}}})",
                           R"({"teams": {"pay": {"managers": ["mia"]}}})"})
    EXPECT_THAT(save("mia", file).body["shared_with"].dump(), HasSubstr("of the team web")) << file;
}

TEST_F(References, OthersAreToldWhenAManagerSilencesTheirAlertsOrPrivateOnes) {
  apply(R"({"people": {"oda": {"operator": true, "email": "oda@example.com"}},
      "safeguards": {"fallback": "web"}, "alerts": {"rules": [
          {"match": {"team": "sec"}, "private": true, "lead": "cy", "service": "pay"},
          {"service": {"label": "team"}}]}})");
  for (const char* name : {"sec", "dba"})
    team.write("POST", "/alerts/generic", {{"title", name}, {"labels", {{"team", name}}}});
  team.wait(5s);
  EXPECT_THAT(save("mia", R"({"services": {"pay": {"team": "pay", "policy": "pay",
      "routes": [{"match": {}, "notify": false}]}}})")
                  .body["shared_with"],
              IsEmpty());
  team.wait(5s);
  EXPECT_EQ(team.received().back(), "email oda@example.com");
  EXPECT_THAT(team.message(), HasSubstr("would silence 1 of"));
  EXPECT_THAT(save("mia", R"({"services": {"dba": {"team": "pay", "policy": "pay",
      "routes": [{"match": {}, "notify": false}]}}})")
                  .body["shared_with"]
                  .dump(),
              HasSubstr("takes alerts from web"));
  team.wait(5s);
  EXPECT_THAT(team.received(), testing::Contains("email max@example.com"));
}

TEST_F(References, OnlyAnOperatorBringsBackADeletedSchedulesOverrides) {
  override_pay("max");
  apply(R"({"schedules": {"pay": null}})");
  const char* file = R"({"schedules": {"pay": {"team": "pay", "layers": []}}})";
  EXPECT_THAT(save("mia", file).reply.body, HasSubstr("still has overrides"));
  EXPECT_THAT(apply(file)["warnings"].dump(), HasSubstr("apply again"));
}

TEST_F(References, OwnersAreToldOfAnOutsidersOverrideOrWindow) {
  override_pay("mia", team.as("lou"));
  team.write("POST", "/maintenance", {{"services", {"pay"}}, {"duration", "1h"}}, team.as("lou"));
  team.wait(3s);
  EXPECT_THAT(team.received(), IsEmpty());
  override_pay(nullptr, team.as("max"));
  team.wait(3s);
  EXPECT_THAT(team.received(), ElementsAre("email mia@example.com"));
  EXPECT_THAT(team.message(), HasSubstr("has put nobody on call for pay"));
  EXPECT_THAT(team.read("//audit?action=override.add").dump(),
              AllOf(HasSubstr("P-max"), HasSubstr("nobody")));
  team.write("POST", "/services/web/test-alert", json::object());
  const json window{{"match", json::object()}, {"duration", "7d"}};
  EXPECT_EQ(team.write("POST", "/maintenance/preview", window, team.as("lou"))["firing"], 1);
  team.write("POST", "/maintenance", window, team.as("lou"));
  team.wait(3s);
  EXPECT_EQ(team.last("email").to, "max@example.com");
  EXPECT_THAT(team.message(), HasSubstr("It holds the pages of all alerts"));
}

TEST_F(References, OwnersAreToldOfATokensOverrideOrWindow) {
  const api::Via script{team.grant("deploy", "responder")};
  team.write("POST", "/maintenance", {{"match", json::object()}, {"duration", "7d"}}, script);
  team.wait(3s);
  ASSERT_THAT(team.received(),
              testing::IsSupersetOf({"email mia@example.com", "email max@example.com"}));
  EXPECT_THAT(team.message(), AllOf(HasSubstr("@deploy has added a maintenance window"),
                                    HasSubstr("It holds the pages of all alerts")));
  team.requests.clear();
  override_pay(nullptr, script);
  team.wait(3s);
  ASSERT_THAT(team.received(), ElementsAre("email mia@example.com"));
  EXPECT_THAT(team.message(), HasSubstr("@deploy has put nobody on call for pay"));
}

TEST_F(References, AManagerRevokesHerTokensAndCannotUseUpTheNames) {
  const api::Via mia = team.as("mia");
  const json other = team.write("POST", "/services/web/tokens", json::object());
  EXPECT_EQ(team.call("POST", "/services/pay/tokens/revoke", {{"name", other["name"]}}, mia).status,
            404);
  EXPECT_EQ(team.call("GET", "/services/web/tokens", {}, mia).status, 403);
  json own;
  for (int i = 0; i < 100; ++i)
    own = team.write("POST", "/services/pay/tokens", json::object(), mia);
  EXPECT_EQ(team.write("POST", "/services/pay/tokens/revoke", {{"name", own["name"]}}, mia)["was"],
            "granted");
  EXPECT_EQ(team.call("POST", "/services/pay/tokens", json::object(), mia).status, 409);
  EXPECT_EQ(team.call("POST", "/services/pay/tokens", json::object()).status, 200);
}

TEST_F(References, TheNextHolderOfAHandleInheritsNothing) {
  const char* deletion = R"({"people": {"kim": null}})";
  const char* same = R"({"people": {"kim": {"email": "kim@example.com"}}})";
  const char* other = R"({"people": {"kim": {"email": "other@example.com"}}})";
  apply(same);
  apply(R"({"alerts": {"rules": [{"private": true, "lead": "kim"}]}})");
  EXPECT_THAT(team.refusal_of(deletion), HasSubstr("rules[0].lead: it still names kim"));
  apply(R"({"alerts": {}, "settings": {"permissions": {"resolve": ["kim"]}}})");
  override_pay("kim");
  apply(deletion);
  EXPECT_THAT(team.refusal_of(other), HasSubstr("settings.permissions.resolve[0] still names it"));
  apply(R"({"settings": {}})");
  apply(other);
  EXPECT_EQ(team.read("/schedules/pay/on-call")["person"], "P-lou");

  team.declare({{"title", "Breach"}, {"private", true}, {"lead", "kim"}});
  apply(deletion);
  EXPECT_THAT(team.refusal_of(same), HasSubstr("a private incident"));
  EXPECT_THAT(apply(other)["changes"], SizeIs(1));
}

}  // namespace
}  // namespace tests::sign_in
