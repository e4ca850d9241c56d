// Roles, sign-ins and private incidents.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;

void report_user(ApiTeam& team, const json& user) {
  const json event = {
      {"type", "event_callback"},    {"team_id", "T1"},
      {"api_app_id", "A1"},          {"event_id", "Ev9"},
      {"event_time", 1'790'000'000}, {"event", {{"type", "user_change"}, {"user", user}}}};
  EXPECT_EQ(team.send(event.dump()).status, 200);
}

TEST(ApiAccess, TheSlackListenerServesNoneOfIt) {
  ApiTeam team;
  for (const char* target : {"/ui/", "/api/v1/incidents", "/api/v1/session"}) {
    EXPECT_EQ(team.browse(target).status, 404) << target;
  }
}

TEST(ApiAccess, PrivateIncidentsAreHiddenFromOutsiders) {
  ApiTeam team;
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Public one");
  team.ir("declare Private one", "U1", 0, "C2");
  team.ir("add a task in a channel that was never declared", "U1", 0, "C3");
  team.run();
  const std::string ann = team.sign_in_from_slack("U1");
  const std::string bob = team.sign_in_from_slack("U2");
  const std::string guest = team.sign_in_from_slack("U4");
  const std::string robot = team.grant("robot", "responder");
  team.declare({{"title", "Robot's"}, {"private", true}}, {robot});
  team.run();
  EXPECT_THAT(team.titles("", {ann}),
              UnorderedElementsAre("Public one", "Private one", HasSubstr("never declared")));
  EXPECT_THAT(team.titles("", {bob}), ElementsAre("Public one"));
  EXPECT_THAT(team.titles("", {kReader}), ElementsAre("Public one"));
  EXPECT_THAT(team.titles("", {robot}), UnorderedElementsAre("Public one", "Robot's"));
  EXPECT_THAT(team.titles("", {guest}), IsEmpty());
  EXPECT_THAT(team.read("/people", {guest})["people"], IsEmpty());
  EXPECT_EQ(team.titles().size(), 4);
  EXPECT_EQ(team.call("GET", "/changes?incident=T1/C2", {}, {bob}).status, 404);

  team.write("PATCH", "/incidents/T1/C2", {{"lead", "U2"}}, {ann});
  EXPECT_EQ(team.read("/incidents/T1/C2", {bob})["private"], true);
  team.slack.directory().add({"C1", "open", false, {slack::fake::kBotUserId, "U1"}});
  team.slack.people().convert_to_private(team.now(), "C1", "U1");
  team.run();
  EXPECT_THAT(team.titles("", {bob, 1}), ElementsAre("Private one"));
}

TEST(ApiAccess, AnIncidentIsPrivateUntilSlackSaysOtherwise) {
  ApiTeam team;
  team.outage = true;
  team.ir("declare Unknown");
  team.run();
  EXPECT_THAT(team.titles("", {kReader}), IsEmpty());
  const std::string unconfirmed = team.sign_in_from_slack("U2");
  team.outage = false;
  team.run(90s);
  EXPECT_THAT(team.titles("", {kReader}), ElementsAre("Unknown"));
  EXPECT_THAT(team.titles("", {unconfirmed}), IsEmpty());
}

TEST(ApiAccess, TheSettingsPermissionsApplyToResponders) {
  ApiTeam team;
  const std::string bob = team.sign_in_from_slack("U2");
  team.configure("settings", R"({"permissions": {"declare": ["U1"], "resolve": ["lead"]}})");
  EXPECT_EQ(team.call("POST", "/incidents", {{"title", "No"}}, {bob}).status, 422);
  const std::string path = team.declare({{"title", "By an operator"}});
  EXPECT_EQ(team.call("PATCH", path, {{"phase", "resolved"}}, {bob}).status, 422);
  EXPECT_THAT(team.titles("?state=open"), ElementsAre("By an operator"));
}

TEST(ApiSignIn, ALinkWorksOnceAndBrieflyAndIsNeverStored) {
  ApiTeam team;
  const std::string command = team.slack.client().command(team.now(), "U1", "/ir web", "C1");
  EXPECT_THAT(team.send(command).body, HasSubstr("/ui/#/link/"));
  EXPECT_THAT(team.send(command, 1).body, Not(HasSubstr("/ui/#/link/")));
  const std::string late = team.link_for("U1");
  const std::string link = team.link_for("U1");
  const std::string cookie = team.sign_in({{"link", link}}, 1);
  EXPECT_EQ(team.stores_with(link.substr(link.rfind('.') + 1)), 0);
  EXPECT_EQ(team.stores_with(cookie.substr(cookie.rfind('.') + 1)), 0);
  for (const std::string& wrong :
       {link, late + '0', cookie.substr(cookie.rfind('=') + 1), std::string(600, '.')}) {
    EXPECT_EQ(team.call("POST", "/session", {{"link", wrong}}, {"", 2}).status, 401) << wrong;
  }
  EXPECT_EQ(team.call("GET", "/session", {}, {"muster_session=" + late}).status, 401);
  team.cluster.pass(10min);
  EXPECT_EQ(team.call("POST", "/session", {{"link", late}}, {""}).status, 401);
  EXPECT_EQ(team.read("/session", {cookie, 2})["user"],
            json::parse(R"({"id":"U1","name":"Ann","role":"responder","guest":false})"));
  EXPECT_THAT(team.ir("web server is down"), HasSubstr("Added"));
}

TEST(ApiSignIn, ALinkEndsWhenItsUserBecomesAGuest) {
  ApiTeam team;
  const std::string link = team.link_for("U1");
  report_user(team, {{"id", "U1"}, {"is_restricted", true}});
  EXPECT_EQ(team.call("POST", "/session", {{"link", link}}, {""}).status, 401);
}

TEST(ApiSignIn, TheCookieIsProtected) {
  ApiTeam team;
  node::HttpRequest sign_in =
      team.request("POST", "/session", {{"token", " operator.0123\n"}}, {""});
  sign_in.origin = "https://console.test";
  EXPECT_THAT(
      app::header_of(team.cluster.ask(0, sign_in), "Set-Cookie"),
      AllOf(HasSubstr("; HttpOnly"), HasSubstr("; SameSite=Strict"), HasSubstr("; Secure")));
  sign_in.csrf = false;
  EXPECT_EQ(team.cluster.ask(0, sign_in).status, 403);
  node::HttpRequest forged = team.request("POST", "/incidents", {{"title", "Forged"}},
                                          {team.sign_in({{"token", "operator.0123"}})});
  forged.csrf = false;
  EXPECT_EQ(team.cluster.ask(0, forged).status, 403);
  EXPECT_THAT(team.titles(), IsEmpty());
  EXPECT_EQ(
      team.call("POST", "/session", {{"token", team.grant("am", "alerts").substr(7)}}, {""}).status,
      403);
  EXPECT_THAT(app::header_of(team.call("GET", "//ui/").reply, "Content-Security-Policy"),
              AllOf(HasSubstr("default-src 'none'"), Not(HasSubstr("unsafe"))));
  EXPECT_EQ(team.call("GET", "//ui/../operator.token").status, 404);
}

TEST(ApiSignIn, ASessionEndsWhenItIsRevokedInAnyWay) {
  ApiTeam team;
  const std::string token = team.grant("alice", "responder").substr(7);
  const std::string out = team.sign_in({{"token", token}});
  const std::string other = team.sign_in({{"token", token}});
  const std::string ann = team.sign_in_from_slack("U1");
  const std::string bob = team.sign_in_from_slack("U2");
  const auto status = [&](const std::string& cookie) {
    return team.call("GET", "/session", {}, {cookie, 1}).status;
  };
  EXPECT_EQ(team.read("/sign-ins")["sign_ins"].size(), 3);

  team.write("DELETE", "/session", {}, {out});
  EXPECT_EQ(status(out), 401);
  EXPECT_EQ(status(other), 200);
  team.write("POST", "//admins/revoke?wait=all", {{"name", "alice"}});
  EXPECT_EQ(status(other), 401);
  report_user(team, {{"id", "U2"}, {"deleted", true}});
  EXPECT_EQ(status(bob), 401);

  // The revoking side does not know of this second session.
  const std::string link = team.link_for("U1");
  team.split_off(2);
  EXPECT_EQ(team.write("DELETE", "/sign-ins/user-U1", {})["ended"], 1);
  team.run();
  const std::string hidden = team.sign_in({{"link", link}}, 2);
  team.cluster.heal();
  team.run(20s);
  EXPECT_EQ(status(ann), 401);
  EXPECT_EQ(status(hidden), 401);
  EXPECT_THAT(team.read("/sign-ins")["sign_ins"], IsEmpty());
  EXPECT_EQ(status(team.sign_in_from_slack("U1")), 200);
}

TEST(ApiConsole, ReadersSeeTheClusterTheModelsAndThePersonas) {
  ApiTeam team;
  team.enroll("U5");
  team.cluster.crash(2);
  team.run(30s);
  const Via reader{team.sign_in({{"token", "reader.4567"}})};
  json cluster = team.read("/cluster", reader);
  EXPECT_EQ(cluster["status"]["peers"].size(), 2);
  EXPECT_THAT(cluster["findings"], Not(IsEmpty()));
  EXPECT_EQ(team.read("/models/stats", reader)["name"],
            team.read("/models", reader)["models"][0]["name"]);
  json user = team.read("/personas", reader)["users"][0];
  EXPECT_EQ(user["name"], "Ann");
  const std::string picture = user["pairs"].front()["picture"];
  EXPECT_EQ(team.call("GET", "/personas/picture?hash=" + picture.substr(picture.rfind(':') + 1), {},
                      reader)
                .status,
            200);
}

TEST(ApiConsole, AnAlertSourceOpensAnIncidentThatRespondersSee) {
  ApiTeam team;
  const std::string source = team.grant("source", "alerts");
  const json alert = {{"status", "firing"},
                      {"labels", {{"alertname", "DiskFull"}}},
                      {"startsAt", slack::timestamp_text(team.now())},
                      {"fingerprint", "1f"}};
  const json body = {{"groupKey", "disk"},
                     {"status", "firing"},
                     {"commonLabels", alert["labels"]},
                     {"alerts", {alert}}};
  json first = team.write("POST", "/alerts/grafana", body, {source});
  EXPECT_EQ(team.write("PUT", "/alerts/grafana", body, {source, 1})["incident"], first["incident"]);
  EXPECT_NE(team.write("POST", "/alerts/alertmanager", body, {source})["incident"],
            first["incident"]);
  EXPECT_THAT(team.titles("", {team.sign_in_from_slack("U1")}),
              ElementsAre(HasSubstr("DiskFull"), HasSubstr("DiskFull")));
  team.run(20s);
  const std::string channel =
      team.read("/incidents/" + first["incident"].get<std::string>())["channel"]["id"];
  EXPECT_THAT(team.posts("notice", channel), testing::Contains(HasSubstr("🔔")));
}

TEST(ApiConsole, ARoutingKeyDeliversAlertsAndHeartbeats) {
  ApiTeam team;
  team.write("POST", "/configuration", json::parse(R"({
    "sources": {"pinger": {"title": "${name} is down", "labels": {"team": "${owner}"}}},
    "heartbeats": {"backup": {"every": "1h"}}})"));
  json grant = {{"name", "monitor"}, {"role", "reader"}, {"routing_key", true}};
  EXPECT_EQ(team.call("POST", "/tokens", grant).status, 400);
  grant["role"] = "alerts";
  const std::string key = team.write("POST", "/tokens", grant)["token"];
  EXPECT_EQ(key.size(), 32);
  const Via sender{"Bearer " + key};

  const json body = {{"name", "Shop"}, {"owner", "web"}};
  json plan = team.write("POST", "/alert-rules/test?source=pinger", body);
  EXPECT_EQ(plan["alerts"][0]["labels"]["team"], "web");
  EXPECT_EQ(team.write("POST", "/alerts/pinger", body, sender)["action"], "opened");
  const json generic = {{"title", "Disk full"}, {"key", "disk"}};
  EXPECT_EQ(team.write("POST", "/alerts/generic?token=" + key, generic, {""})["key"], "disk");
  EXPECT_THAT(team.titles(), UnorderedElementsAre("Shop is down", "Disk full"));

  const std::string beat = "/alerts/heartbeats/backup";
  EXPECT_EQ(team.write("POST", beat, {{"status", "resolved"}}, sender)["counted"], false);
  EXPECT_EQ(team.read("/heartbeats", {kReader})["heartbeats"][0]["state"], "new");
  EXPECT_EQ(team.read(beat, sender)["counted"], true);
  EXPECT_EQ(team.read("/heartbeats", {kReader})["heartbeats"][0]["state"], "ok");
}

TEST(ApiAccess, OnlyPeopleWhoAreSetUpForOnCallChangeMaintenanceWindows) {
  ApiTeam team;
  team.write("POST", "/configuration", json::parse(R"({"people": {"U1": {"contacts": []}}})"));
  const Via ann{team.sign_in_from_slack("U1")};
  const Via bob{team.sign_in_from_slack("U2")};
  const Via guest{team.sign_in_from_slack("U4")};
  const json window = {{"match", {{"env", "staging"}}}, {"duration", "2h"}, {"comment", "Kernel"}};
  EXPECT_EQ(team.call("POST", "/maintenance", window, bob).status, 403);
  const std::string id = team.write("POST", "/maintenance", window, ann)["id"];
  EXPECT_EQ(team.call("DELETE", "/maintenance/" + id, {}, bob).status, 403);
  json listed = team.read("/maintenance", bob);
  EXPECT_EQ(listed["may_change"], false);
  EXPECT_EQ(listed["windows"][0]["by"]["name"], "Ann");
  EXPECT_EQ(team.read("/maintenance", ann)["may_change"], true);
  for (const char* path : {"/maintenance", "/heartbeats"}) {
    EXPECT_EQ(team.call("GET", path, {}, guest).status, 403) << path;
  }
  team.write("DELETE", "/maintenance/" + id, {}, ann);
  EXPECT_THAT(team.read("/maintenance", bob)["windows"], IsEmpty());
}

}  // namespace
}  // namespace tests::api
