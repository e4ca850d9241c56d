// Heartbeats that Muster expects, and the one that it sends.
#include "tests/node/replica/paging/pager.h"

#include "node/net/http_parser.h"
#include "slack/features/alerts/heartbeats/settings.h"

namespace tests::paging {
namespace {

const json kBackupHeartbeat = json::parse(
    R"({"heartbeats": {"backup": {"every": "30s", "grace": "10s", "severity": "critical"}}})");

json send_beat(Pager& team, std::size_t peer = 0, const json& body = {}) {
  return team.write("POST", "/alerts/heartbeats/backup", body, {.peer = peer});
}

std::string heartbeat_state(Pager& team) {
  return team.read("/heartbeats")["heartbeats"][0]["state"];
}

TEST(Heartbeats, EachSilenceRaisesOneAlertAndTheNextBeatResolvesIt) {
  Pager team(kBackupHeartbeat);
  EXPECT_EQ(heartbeat_state(team), "new");
  for (std::size_t beat = 0; beat < 4; ++beat) {
    send_beat(team, beat % 3);
    team.wait(35s);
  }
  EXPECT_EQ(heartbeat_state(team), "ok");
  EXPECT_THAT(team.incidents(), IsEmpty());
  for (int silences = 1; silences <= 2; ++silences) {
    team.wait(silences == 1 ? 10s : 45s);
    EXPECT_EQ(heartbeat_state(team), "missing");
    EXPECT_EQ(team.only().title, "The heartbeat backup is missing");
    EXPECT_EQ(team.only().mentions("as firing"), silences);
    EXPECT_THAT(team.received(), SizeIs(silences));
    team.read("/alerts/heartbeats/backup", {.peer = 1});
    team.wait(3s);
    EXPECT_EQ(team.only().mentions("as resolved"), silences);
  }
}

node::HttpReply fetch_as(Pager& team, const std::string& agent, const std::string& line) {
  node::HttpParser parser(0);
  std::size_t taken = 0;
  parser.put(line + " HTTP/1.1\r\nUser-Agent: " + agent + "\r\n\r\n", taken);
  node::HttpRequest request = parser.take();
  request.listener = node::Listener::kAdmin;
  return team.cluster.ask(0, request);
}

TEST(Heartbeats, ALinkPreviewIsNoReportButAJobsGetIs) {
  Pager team(kBackupHeartbeat);
  const std::string query = "?token=" + team.grant("job", "alerts").substr(7);
  const std::string address = "/api/v1/alerts/heartbeats/backup" + query;
  team.wait(45s);
  for (const char* agent :
       {"Slackbot-LinkExpanding 1.0", "TelegramBot (like TwitterBot)", "WhatsApp/2.23.20.0 A",
        "Mozilla/5.0 (compatible; Discordbot/2.0; +https://discordapp.com)", "Mattermost-Bot/1.1",
        "Mozilla/5.0 (Windows NT 6.1; WOW64) SkypeUriPreview Preview/0.5"}) {
    for (const std::string& line :
         {"GET " + address, "HEAD " + address, "GET /v2/heartbeats/backup/ping" + query})
      EXPECT_EQ(fetch_as(team, agent, line).status, 403) << agent << ": " << line;
  }
  team.wait(3s);
  EXPECT_EQ(heartbeat_state(team), "missing");
  EXPECT_EQ(team.only().mentions("as resolved"), 0);
  EXPECT_EQ(fetch_as(team, "curl/8.5.0", "GET " + address).status, 200);
  team.wait(3s);
  EXPECT_EQ(team.only().mentions("as resolved"), 1);
  EXPECT_EQ(
      fetch_as(team, "Slackbot 1.0 (+https://api.slack.com/robots)", "POST " + address).status,
      200);
}

TEST(LinkPreviews, CountAsNoRefusedDeliveryAndShowNoPage) {
  Pager team;
  const std::string agent = "Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)";
  const std::string line =
      "GET /api/v1/alerts/generic?token=" + team.grant("job", "alerts").substr(7);
  const auto refusals = [&] { return team.finding("refused-alerts"); };
  fetch_as(team, agent, line);
  EXPECT_EQ(refusals(), "");
  fetch_as(team, "curl/8.5.0", line);
  EXPECT_NE(refusals(), "");

  team.fire();
  team.wait(2s);
  const std::string link =
      "GET " + first_match(team.last("ntfy").fields.dump(), R"((/paging/ack\?t=[\w-]+))");
  EXPECT_THAT(fetch_as(team, "Mozilla/5.0", link).body, HasSubstr("HighErrorRate"));
  EXPECT_THAT(fetch_as(team, agent, link).body, Not(HasSubstr("HighErrorRate")));
  EXPECT_EQ(fetch_as(team, agent, "GET /ui/").status, 200);
}

TEST(Heartbeats, OneThatNeverArrivesOpensOneIncidentUntilItHasComeBack) {
  Pager team(kBackupHeartbeat);
  team.wait(45s);
  EXPECT_EQ(team.only().mentions("has never arrived"), 1);
  team.command("resolve");
  team.wait(2min);
  EXPECT_TRUE(team.only().resolved);
  EXPECT_THAT(team.doctor("missing-heartbeat"), HasSubstr("backup"));
  EXPECT_THAT(team.metrics(), HasSubstr("muster_heartbeats_missing 1"));
  send_beat(team);
  team.wait(1s);
  EXPECT_THAT(team.metrics(), HasSubstr("muster_heartbeats_missing 0"));
  team.wait(45s);
  EXPECT_THAT(team.incidents(), SizeIs(2));
}

TEST(Heartbeats, AMistypedSeverityIsRefusedAsInASource) {
  Pager team;
  json file = json::parse(R"({
      "heartbeats": {"a": {"every": "1m", "severity": "critcal"},
                     "b": {"every": "1m", "severity": 2}},
      "sources": {"c": {"title": "${t}",
                        "severity": {"from": "${p}", "map": {"1": "hgih", "*": "low"}}},
                  "d": {"title": "${t}", "severity": "${level}"}}})");
  const auto refusal = [&] { return team.call("POST", "//apply", file).body.value("error", ""); };
  EXPECT_THAT(refusal(), HasSubstr("sources.c.severity.map.1: \"hgih"));
  file["sources"]["c"]["severity"]["map"]["1"] = "high";
  EXPECT_THAT(refusal(), HasSubstr("heartbeats.a.severity: \"critcal"));
  file["heartbeats"]["a"]["severity"] = "error";
  EXPECT_THAT(team.apply(file)["warnings"].get<std::vector<std::string>>(),
              ElementsAre(HasSubstr("pages for them: a, b."),
                          HasSubstr("Alerts of SEV2 without a service")));
}

TEST(Heartbeats, TheEndOfAWatchdogAlertIsNoBeat) {
  Pager team(kBackupHeartbeat);
  EXPECT_EQ(send_beat(team, 0, {{"status", "firing"}})["counted"], true);
  team.wait(30s);
  EXPECT_EQ(send_beat(team, 0, {{"status", "resolved"}})["counted"], false);
  team.wait(15s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(Heartbeats, APeerThatIsCutOffAlertsAndSaysSo) {
  Pager team(kBackupHeartbeat);
  send_beat(team);
  team.split_off(2);
  for (int beat = 0; beat < 3; ++beat) {
    send_beat(team);
    team.wait(20s);
  }
  EXPECT_THAT(team.incidents(0), IsEmpty());
  EXPECT_EQ(team.only(2).mentions("out of reach (2 of 3)"), 1);
  send_beat(team);
  team.cluster.heal();
  team.wait(30s);
  EXPECT_EQ(team.only(0).mentions("as resolved"), 1);
}

TEST(Heartbeats, SendersGetTimeAfterTheWholeClusterWasDown) {
  Pager team(kBackupHeartbeat);
  send_beat(team);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  team.cluster.pass(10min);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  team.wait(30s);
  EXPECT_THAT(team.incidents(), IsEmpty());
  team.wait(30s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(Heartbeats, AnEditKeepsTheAlertAndDeletingResolvesIt) {
  Pager team(kBackupHeartbeat);
  team.wait(45s);
  team.apply({{"heartbeats", {{"backup", {{"every", "1h"}}}}}});
  team.wait(5s);
  EXPECT_EQ(team.only().mentions("as resolved"), 0);
  team.apply({{"heartbeats", {{"backup", nullptr}}}});
  team.wait(5s);
  EXPECT_EQ(team.only().mentions("as resolved"), 1);
  const api::Answer answer = team.call("POST", "/alerts/heartbeats/backup");
  EXPECT_EQ(answer.status, 404);
  EXPECT_THAT(team.finding("refused-alerts"), HasSubstr("there is no heartbeat"));
}

TEST(Heartbeats, EveryWorkingPeerSendsItsOwnAndKeepsTheUrlOutOfTheLog) {
  Pager team(json::object(), [](slack::AppSettings& app) {
    app.of<slack::HeartbeatSettings>() = {"https://monitor.test/secret", 20s};
  });
  const auto accepted_from = [&](std::size_t peer) {
    return std::ranges::count_if(
        team.requests, [&](const Request& one) { return one.peer == peer && one.accepted; });
  };
  team.requests.clear();
  team.cluster.crash(2);
  team.wait(1min);
  EXPECT_EQ(accepted_from(0), 3);
  EXPECT_EQ(accepted_from(1), 3);
  EXPECT_EQ(accepted_from(2), 0);
  team.fault = [](const Request&) { return slack::HttpResult{500}; };
  team.wait(1min);
  EXPECT_THAT(team.cluster.notices(0),
              Contains(HasSubstr("could not send the heartbeat: HTTP 500")).Times(1));
  EXPECT_THAT(team.cluster.notices(0), Not(Contains(HasSubstr("test/secret"))));
}

TEST(ApiHeartbeats, AJobCanReportItsFailure) {
  Pager team(kBackupHeartbeat);
  int failures = 0;
  for (const std::string result : {"?status=down", "/fail", "/1"}) {
    team.read("/alerts/heartbeats/backup" + result);
    team.write("POST", "/alerts/heartbeats/backup/start", {});
    team.wait(4s);
    EXPECT_EQ(team.only().mentions("as firing"), ++failures);
    team.read("/alerts/heartbeats/backup/0");
    team.wait(4s);
    EXPECT_EQ(team.only().mentions("as resolved"), failures);
  }
  EXPECT_EQ(team.only().title, "The heartbeat backup reports a failure");
}

TEST(Heartbeats, OnlyTheTimeOnItsDaysCounts) {
  Pager team(json::parse(
      R"({"heartbeats": {"backup":
{"every": "1d", "grace": "1h", "days": "mon-fri", "zone": "UTC"}}})"));
  const auto due = [&] { return team.read("/heartbeats")["heartbeats"][0].value("due_at", ""); };
  EXPECT_THAT(due(), testing::StartsWith("2026-09-22T15:1")) << "it was declared on Monday";
  team.stop_until(team.now() + 4 * 24h);
  send_beat(team);
  EXPECT_THAT(due(), testing::StartsWith("2026-09-28T15:1")) << "it last ran on Friday";
}

}  // namespace
}  // namespace tests::paging
