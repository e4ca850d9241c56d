// What guests, members and managers of teams may do.
#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {
namespace {

struct TeamRequest {
  std::string method;
  std::string path;
  std::string body;
  // (g)uest, (l)ou and (m)ia of the team pay, ma(x) who manages another, and (o)da.
  std::string allowed;
};

const std::string kPayPolicy = R"({"team": "pay", "steps": [{"notify": [{"person": "lou"}]}]})";
const std::string kTriedChange = "/configuration?dry_run=true";

const std::vector<TeamRequest> kTeamRequests = {
    {"GET", "/directory", "null", "lmxo"},
    {"GET", "/people/me/shifts", "null", "lmxo"},
    {"GET", "/people/lou/shifts", "null", "lo"},
    {"GET", "/people/lou/contacts", "null", "lo"},
    {"POST", "/people/oda/invitation", "{}", "mxo"},
    {"POST", "/people/lou/invitation", R"({"link": true})", "o"},
    {"POST", "/schedules/pay/preview", R"({"layers": []})", "lmxo"},
    {"POST", "/policies/pay/preview", kPayPolicy, "lmxo"},
    {"GET", "/services/pay", "null", "lmxo"},
    {"POST", "/services/pay/test-alert", "{}", "lmo"},
    {"POST", "/services/pay/tokens", "{}", "mo"},
    {"POST", "/tokens", R"({"name": "t", "role": "reader"})", "o"},
    {"POST", "/incidents", R"({"title": "x"})", "lmxo"},
    {"GET", "/configuration?section=schedules&name=pay", "null", "mo"},
    {"GET", "/configuration?section=schedules", "null", "o"},
    {"GET", "/configuration?section=people&name=lou", "null", "o"},
    {"GET", "/configuration?section=safeguards&name=x", "null", "o"},
    {"POST", kTriedChange, R"({"policies": {"pay": )" + kPayPolicy + "}}", "mo"},
    {"POST", kTriedChange, R"({"policies": {"new": )" + kPayPolicy + "}}", "mo"},
    {"POST", kTriedChange, R"({"policies": {"web": )" + kPayPolicy + "}}", "o"},
    {"POST", kTriedChange, R"({"policies": {"checkout": )" + kPayPolicy + "}}", "o"},
    {"POST", kTriedChange + "&prune=true", R"({"policies": {"pay": )" + kPayPolicy + "}}", "o"},
    {"POST", kTriedChange, R"({"services": {"checkout": {"team": "pay", "policy": "pay"}}})", "o"},
    {"POST", kTriedChange, R"({"services": {"pay": {"policy": "pay"}}})", "o"},
    {"POST", kTriedChange, R"({"services": {"pay": null}})", "mo"},
    {"POST", kTriedChange, R"({"teams": {"pay": {"managers": ["max"]}}})", "mo"},
    {"POST", kTriedChange, R"({"teams": {"new": {"managers": ["mia"]}}})", "o"},
    {"POST", kTriedChange, R"({"people": {"new": {"email": "new@example.com"}}})", "mxo"},
    {"POST", kTriedChange, R"({"people": {"new": {"operator": true}}})", "o"},
    {"POST", kTriedChange, R"({"people": {"new": {"slack": "U9"}}})", "o"},
    {"POST", kTriedChange, R"({"people": {"U9": {"email": "new@example.com"}}})", "o"},
    {"POST", kTriedChange, R"({"people": {"max": {"email": "max@example.com"}}})", "o"},
    {"POST", kTriedChange, R"({"policies": {"lou": )" + kPayPolicy + "}}", "o"},
    {"POST", kTriedChange, R"({"safeguards": {"fallback": "pay"}})", "o"},
};

TEST(ApiTeams, EachRequestAdmitsExactlyItsPeople) {
  Company team;
  for (const auto& [method, path, body, allowed] : kTeamRequests) {
    for (const std::string person : {"guest", "lou", "mia", "max", "oda"}) {
      const api::Answer answer = team.call(method, path, json::parse(body), team.as(person));
      const bool is_allowed = allowed.contains(person == "max" ? 'x' : person[0]);
      // Oda has no address for an invitation.
      EXPECT_EQ(answer.status / 100 == 2 || answer.status == 422, is_allowed)
          << person << ' ' << method << ' ' << path << ' ' << body << ' ' << answer.reply.body;
      if (!is_allowed) EXPECT_EQ(answer.status, 403) << person << ' ' << path << ' ' << body;
    }
  }
}

TEST(ApiTeams, AManagersNewPersonTakesNobodysPlace) {
  Company team;
  team.apply(
      json::parse(R"({"people": {"dee": {}, "eve": {"contacts": [{"email": "e@x.org"}]}}})"));
  team.apply(json::parse(R"({"people": {"dee": null}})"));
  const auto add = [&](const char* people) {
    return team.call("POST", "/configuration", {{"people", json::parse(people)}}, team.as("mia"));
  };
  EXPECT_THAT(add(R"({"dee": {"name": "Dee"}})").reply.body, HasSubstr("had this handle"));
  EXPECT_THAT(add(R"({"e": {"email": "E@x.org"}})").reply.body, HasSubstr("another person has"));
  EXPECT_EQ(add(R"({"u9": {"name": "Not U9"}})").status, 200);
  team.apply(json::parse(R"({"teams": {"new": {"members": ["U9"]}}})"));
  EXPECT_THAT(team.read("/configuration?section=teams")["value"]["new"]["members"],
              ElementsAre("U9"));
}

TEST(ApiTeams, AGuestInAnIncidentCannotSeeSchedulesOrPage) {
  Company team;
  const api::Via guest = team.as("guest");
  const std::string path = team.declare({{"title", "Outage"}, {"lead", "U4"}}) + "/commands";
  for (const char* text :
       {"oncall", "oncall pay", "oncall pay @lou", "page pay", "page @lou", "escalate to @lou",
        "reassign @lou", "escalate", "cancel page", "add a task\npage @lou"}) {
    const api::Answer answer = team.call("POST", path, {{"text", text}}, guest);
    EXPECT_THAT(answer.reply.body, Not(HasSubstr("pay: Lou Kim"))) << text;
    EXPECT_THAT(team.ir(text, "U4"), Not(HasSubstr("*pay*"))) << text;
  }
  team.wait(5s);
  EXPECT_THAT(team.received(), IsEmpty());
  for (const char* text : {"add check the logs", "list", "ack"})
    EXPECT_EQ(team.call("POST", path, {{"text", text}}, guest).status, 200) << text;
  EXPECT_THAT(team.write("POST", path, {{"text", "oncall"}}, team.as("max")).dump(),
              HasSubstr("pay: Lou Kim"));
  team.write("POST", path, {{"text", "page @lou"}}, team.as("max"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("email lou@example.com"));
}

TEST(ApiTeams, ApplyWarnsOfAnEditInTheConsole) {
  Company team;
  const json file = json::parse(R"({"services": {"pay": {"team": "pay", "policy": "pay"}}})");
  const std::string version =
      team.read("/configuration?section=services&name=pay", team.as("mia"))["version"];
  team.apply(json::parse(R"({"services": {"web": {"policy": "pay"}}})"));
  const json edit = json::parse(R"({"services": {"pay": {"team": "pay", "policy": "web"}}})");
  EXPECT_EQ(team.call("POST", "/configuration?if_version=none", edit, team.as("mia")).status, 409);
  team.write("POST", "/configuration?if_version=" + version, edit, team.as("mia"));
  EXPECT_EQ(team.call("POST", "/configuration?if_version=" + version, file, team.as("mia")).status,
            409);
  EXPECT_THAT(team.write("POST", "//apply?dry_run=true", file)["overwrites"],
              ElementsAre("$.services.pay: this overwrites what Mia Roy has set in the console"));
  EXPECT_THAT(team.apply(edit)["overwrites"], IsEmpty());
}

TEST(ApiTeams, AFileThatWouldUndoALeavingInTheConsoleIsRefused) {
  Company team;
  json file = json::parse(R"({"people": {"olga": {"operator": true}}})");
  team.apply(file);
  json left = file;
  left["people"]["olga"]["deactivated"] = "2026-01-01T00:00:00Z";
  team.write("POST", "/configuration", left, team.as("oda"));
  const auto refused = team.call("POST", "//apply", file);
  EXPECT_EQ(refused.status, 422);
  EXPECT_THAT(refused.reply.body, HasSubstr("$.people.olga: this person is marked as left"));
  EXPECT_EQ(team.call("POST", "//apply?dry_run=true", left).status, 200);
  file["people"]["olga"]["deactivated"] = nullptr;
  team.apply(file);
  EXPECT_LT(team.call("POST", "/sign-ins", {{"user", "olga"}}).status, 300);
}

TEST(ApiTeams, ListsAndWarningsFollowTheTeam) {
  Company team;
  for (const std::string name : {"pay", "web"})
    team.write("POST", team.declare({{"title", name}}) + "/commands", {{"text", "page " + name}});
  team.declare({{"title", "led"}, {"lead", "mia"}});
  team.apply(json::parse(
      R"({"policies": {"web": {"team": "web", "steps": [{"notify": [{"schedule": "gone"}]}]}}})"));
  team.wait(2s);
  EXPECT_THAT(team.titles("?team=pay"), testing::UnorderedElementsAre("pay", "led"));
  EXPECT_THAT(team.read("/insights?team=web")["pages"], SizeIs(1));
  EXPECT_EQ(team.call("GET", "/incidents?team=none").status, 400);
  const auto warns = [&](const std::string& person) {
    return team.read("/on-call/warnings", team.as(person)).dump().contains("unknown-schedule");
  };
  EXPECT_TRUE(warns("max") && warns("oda"));
  EXPECT_FALSE(warns("mia") || warns("lou"));
}

TEST(ApiTeams, AServiceShowsItsLatestDelivery) {
  Company team;
  const api::Via monitor{"Bearer " +
                         team.write("POST", "/services/pay/tokens", json::object(), team.as("mia"))
                             .value("token", "")};
  EXPECT_EQ(team.read("/services/pay")["latest_delivery"], nullptr);
  EXPECT_EQ(team.call("POST", "/alerts/generic", {{"name", "x"}}, monitor).status, 400);
  team.wait(2s);
  EXPECT_THAT(team.read("/services/pay", {kOperator, 1})["latest_delivery"].value("error", ""),
              HasSubstr("title"));
  EXPECT_THAT(team.received(), ElementsAre("email lou@example.com")) << "it was unreadable";
  team.write("POST", "/alerts/generic", {{"title", "x"}}, monitor);
  team.wait(2s);
  EXPECT_EQ(team.read("/services/pay", {kOperator, 1})["latest_delivery"]["error"], nullptr);
  EXPECT_THAT(team.received(), ElementsAre("email lou@example.com", "email lou@example.com"));
}

}  // namespace
}  // namespace tests::sign_in
