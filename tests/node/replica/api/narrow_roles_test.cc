// What a planner and a scribe can do within their routes, and what they never see.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kPrivateSetup = R"({
  "people": {"dee": {"email": "dee@hidden.test",
                     "contacts": [{"sms": "+15005550177"}, {"ntfy": "hidden-topic"}]}},
  "services": {"shop": {"policy": "dee", "keys": ["hidden-0123456789abcdef0123456789"]}},
  "policies": {"dee": {"steps": [{"notify": [{"person": "dee"}]}]}}})";

const auto kShowsNoSecret = Not(testing::ContainsRegex("hidden[-.]|5550177"));

TEST(Planner, PreviewsWhatAnOperatorWouldGetAndStoresNothing) {
  Shop team(kPrivateSetup);
  team.trigger("disk", "critical");
  const api::Via planner{team.grant("ci", "planner")};
  const json file = json::parse(
      R"({"people": {"U1": {}, "U2": {}, "U3": {}, "dee": {"contacts": [{"sms": "+15005550100"}]}},
                                    "services": {"shop": {"policy": "managers"}}})");
  const json before = team.read("//config");
  const std::string target = "/configuration?prune=true&dry_run=true";
  const json preview = team.write("POST", target, file, planner);
  EXPECT_EQ(preview, team.write("POST", target, file));
  EXPECT_THAT(preview["effects"], Not(IsEmpty()));
  EXPECT_THAT(preview.dump(), AllOf(HasSubstr("(hidden)"), kShowsNoSecret));

  const api::Answer refused = team.call("POST", "/configuration", file, planner);
  EXPECT_EQ(refused.status, 403);
  EXPECT_THAT(refused.reply.body, HasSubstr("--dry-run"));
  EXPECT_EQ(team.read("//config")["keys"], before["keys"]);
}

TEST(Planner, LearnsNothingOfPrivateAlerts) {
  Shop team;
  team.apply(json::parse(R"({"alerts": {"rules": [{"private": true, "lead": "U1"}]}})"));
  team.trigger("breach", "critical");
  const json file{{"services", {{"shop", nullptr}}}};
  const std::string target = "/configuration?dry_run=true";
  EXPECT_THAT(team.write("POST", target, file).dump(), HasSubstr("1 firing alert"));
  EXPECT_THAT(team.write("POST", target, file, {team.grant("ci", "planner")}).dump(),
              AllOf(Not(HasSubstr("firing alert")), Not(HasSubstr("urgent alert"))));
}

TEST(Scribe, ReadsNoContactOrSecretOnAnyRoute) {
  Shop team(kPrivateSetup);
  team.fault = [](const Request& request) {
    return slack::HttpResult{.status = 400, .body = "cannot send to " + request.to};
  };
  team.trigger("disk", "critical");
  team.wait(20s);
  const std::string alert = team.listed("disk")["id"];
  const api::Via scribe{team.grant("agent", "scribe")};
  const json index = team.read("//");
  std::size_t served = 0;
  for (const json& route : index["routes"]) {
    const std::string pattern = route["path"];
    if (route["method"] != "GET" || route["role"] == "anyone" || pattern.ends_with("/changes"))
      continue;
    for (const std::string name : {"dee", "shop", alert.c_str()}) {
      std::string path = pattern.starts_with("/api/v1") ? pattern.substr(7) : '/' + pattern;
      while (path.contains("{}")) path.replace(path.find("{}"), 2, name);
      const api::Answer answer = team.call("GET", path, nullptr, scribe);
      EXPECT_THAT(answer.reply.body, kShowsNoSecret) << path;
      served += answer.status == 200 ? 1 : 0;
    }
  }
  EXPECT_GT(served, 30U);
}

TEST(Scribe, ChangesOnlyTheStatusOfATaskAndLetsNobodyIntoAPrivateIncident) {
  Shop team;
  const api::Via scribe{team.grant("agent", "scribe")};
  const std::string path = team.declare({{"title", "A breach"}, {"private", true}});
  EXPECT_EQ(team.call("GET", path, nullptr, scribe).status, 404);
  team.write("POST", path + "/tasks", {{"text", "summarize"}, {"assignees", {"@agent", "U1"}}});

  team.write("POST", path + "/tasks", {{"text", "rotate"}, {"assignees", {"U1"}}}, scribe);
  EXPECT_EQ(
      team.call("POST", path + "/tasks", {{"text", "x"}, {"assignees", {"U2"}}}, scribe).status,
      403);
  for (const char* change : {R"({"text": "x"})", R"({"removed": true})", R"({"assign": ["U2"]})",
                             R"({"status": "done", "unassign": ["U1"]})"})
    EXPECT_EQ(team.call("PATCH", path + "/tasks/2", json::parse(change), scribe).status, 403)
        << change;
  EXPECT_EQ(
      team.write("PATCH", path + "/tasks/2", {{"status", "done"}}, scribe)["task"]["finished"],
      true);
}

TEST(Scribe, AnswersNoPageByItsWork) {
  Pager team;
  const api::Via scribe{team.grant("agent", "scribe")};
  const std::string path = team.fire();
  team.wait(5s);
  for (const char* text : {"ack", "resolve", "snooze 1h"}) {
    team.write("POST", path + "/tasks", {{"text", text}}, scribe);
    team.write("POST", path + "/timeline", {{"text", text}}, scribe);
  }
  team.wait(70s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(NarrowRoles, CannotSignIn) {
  Shop team;
  for (const std::string role : {"scribe", "planner"}) {
    const api::Answer answer =
        team.call("POST", "/session", {{"token", team.grant("a-" + role, role).substr(7)}}, {""});
    EXPECT_EQ(answer.status, 403);
    EXPECT_THAT(answer.reply.body, HasSubstr("cannot sign in"));
  }
}

}  // namespace
}  // namespace tests::paging
