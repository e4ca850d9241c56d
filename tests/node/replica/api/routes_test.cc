// What holds for every route.
#include <set>

#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::ElementsAre;

// Who may use each route: "-" without credentials, (r)eader, re(s)ponder, (a)lerts, (o)perator,
// s(c)ribe, (p)lanner. teams_test.cc has what depends on being a guest, a member or a manager.
const std::map<std::string, std::string> kRouteRoles = {
    {"GET /", "ro"},
    {"GET /admins", "ro"},
    {"POST /admins/grant", "o"},
    {"POST /operator-link", "o"},
    {"POST /admins/revoke", "o"},
    {"POST /apply", "o"},
    {"POST /rehearsal-copy", "o"},
    {"POST /api/v1/rehearsal", "o"},
    {"GET /audit", "o"},
    {"GET /config", "ro"},
    {"GET /config/", "ro"},
    {"PUT /config/", "o"},
    {"DELETE /config/", "o"},
    {"GET /settings", "o"},
    {"PATCH /settings/", "o"},
    {"POST /settings/", "o"},
    {"DELETE /settings/", "o"},
    {"GET /settings-findings", "ro"},
    {"GET /sites", "ro"},
    {"GET /paging/probe", "-rsaocp"},
    {"GET /events", "o"},
    {"POST /forget", "o"},
    {"POST /import", "o"},
    {"POST /keys/cluster-secret", "o"},
    {"GET /metrics", "ro"},
    {"GET /peers", "ro"},
    {"GET /peers/", "ro"},
    {"POST /peers/entries", "o"},
    {"POST /peers/invite", "o"},
    {"POST /peers/remove", "o"},
    {"POST /peers/withdraw", "o"},
    {"GET /keys/operator", "o"},
    {"POST /keys/operator", "o"},
    {"GET /status", "ro"},
    {"GET /watch", "ro"},
    {"GET /models", "ro"},
    {"GET /models/", "ro"},
    {"POST /replay/", "o"},
    {"POST /onboard", "o"},
    {"GET /personas", "ro"},
    {"GET /personas/export", "o"},
    {"GET /personas/follow", "ro"},
    {"GET /personas/picture", "ro"},
    {"POST /personas/picture", "o"},
    {"POST /personas/remove", "o"},
    {"GET /ui", "-rsaocp"},
    {"GET /ui/*", "-rsaocp"},
    {"GET /api/v1/openapi.yaml", "-rsaocp"},
    {"POST /api/v1/session", "-rsaocp"},
    {"GET /api/v1/session", "rsoc"},
    {"DELETE /api/v1/session", "rsoc"},
    {"GET /api/v1/alerts", "rsoc"},
    {"GET /api/v1/alerts/{}", "rsoc"},
    {"GET /api/v1/sign-ins", "o"},
    {"POST /api/v1/sign-ins", "o"},
    {"DELETE /api/v1/sign-ins/", "o"},
    {"GET /api/v1/sign-in", "-rsaocp"},
    {"POST /api/v1/sign-in/link", "-rsaocp"},
    {"GET /api/v1/oidc/start", "-rsaocp"},
    {"GET /api/v1/oidc/callback", "-rsaocp"},
    {"GET /api/v1/configuration", "o"},
    {"POST /api/v1/configuration", "op"},
    {"POST /api/v1/mcp", "rsoc"},
    {"GET /api/v1/tokens", "o"},
    {"POST /api/v1/tokens", "o"},
    {"POST /api/v1/tokens/revoke", "o"},
    {"GET /api/v1/cluster", "ro"},
    {"GET /api/v1/models", "ro"},
    {"GET /api/v1/models/", "ro"},
    {"GET /api/v1/personas", "ro"},
    {"GET /api/v1/personas/picture", "ro"},
    {"GET /api/v1/webhooks", "ro"},
    {"POST /api/v1/alerts/alertmanager", "ao"},
    {"POST /api/v1/alerts/grafana", "ao"},
    {"PUT /api/v1/alerts/grafana", "ao"},
    {"POST /api/v1/alerts/{}", "ao"},
    {"POST /api/v1/alerts/{}/commands", "so"},
    {"GET /api/v1/alerts/heartbeats/{}", "ao"},
    {"POST /api/v1/alerts/heartbeats/{}", "ao"},
    {"GET /api/v1/alerts/heartbeats/{}/{}", "ao"},
    {"POST /api/v1/alerts/heartbeats/{}/{}", "ao"},
    {"POST /api/v1/alerts/email", "ao"},
    {"GET /api/v1/self-alerts/warnings", "ro"},
    {"GET /api/v1/selftest", "o"},
    {"POST /api/v1/selftest", "o"},
    {"DELETE /api/v1/selftest", "o"},
    {"POST /api/v1/alerts/selftest/{}", "-rsaocp"},
    {"GET /api/v1/mailbox", "rsoc"},
    {"POST /api/v1/mailbox/test", "o"},
    {"GET /api/v1/monitors", "rsoc"},
    {"POST /api/v1/services/{}/try-mapping", "so"},
    {"POST /v2/enqueue", "ao"},
    {"POST /v2/alerts", "ao"},
    {"POST /v2/alerts/{}/close", "ao"},
    {"POST /v2/alerts/{}/acknowledge", "ao"},
    {"POST /v2/alerts/{}/unacknowledge", "ao"},
    {"POST /v2/alerts/{}/notes", "ao"},
    {"POST /v2/alerts/{}/message", "ao"},
    {"PUT /v2/alerts/{}/message", "ao"},
    {"POST /v2/alerts/{}/description", "ao"},
    {"PUT /v2/alerts/{}/description", "ao"},
    {"POST /v2/alerts/{}/priority", "ao"},
    {"PUT /v2/alerts/{}/priority", "ao"},
    {"GET /v2/alerts/requests/", "ao"},
    {"GET /v2/heartbeats/{}/ping", "ao"},
    {"POST /v2/heartbeats/{}/ping", "ao"},
    {"PUT /v2/heartbeats/{}/ping", "ao"},
    {"PATCH /v2/heartbeats/{}/ping", "ao"},
    {"POST /api/v1/alert-rules/test", "o"},
    {"GET /api/v1/heartbeats", "rsoc"},
    {"GET /api/v1/maintenance", "rsoc"},
    {"POST /api/v1/maintenance", "so"},
    {"DELETE /api/v1/maintenance/{}", "so"},
    {"GET /paging/selftest/{}", "-rsaocp"},
    {"GET /paging/ack", "-rsaocp"},
    {"POST /paging/ack", "-rsaocp"},
    {"GET /paging/sign-in", "-rsaocp"},
    {"POST /paging/sign-in", "-rsaocp"},
    {"GET /paging/calendar.ics", "-rsaocp"},
    {"POST /paging/twilio/sms", "-rsaocp"},
    {"POST /paging/twilio/call", "-rsaocp"},
    {"POST /paging/twilio/status", "-rsaocp"},
    {"POST /paging/telegram", "-rsaocp"},
    {"POST /api/v1/rooms/{}/test-page", "o"},
    {"GET /api/v1/directory", "rsoc"},
    {"GET /api/v1/people/{}/shifts", "so"},
    {"GET /api/v1/people/{}/duties", "rsoc"},
    {"POST /api/v1/people/{}/away", "so"},
    {"DELETE /api/v1/people/{}/away/{}", "so"},
    {"PUT /api/v1/people/{}/zone", "so"},
    {"POST /api/v1/people/{}/invitation", "o"},
    {"POST /api/v1/schedules/{}/preview", "so"},
    {"GET /api/v1/policies/{}/on-call", "rsoc"},
    {"POST /api/v1/policies/{}/preview", "so"},
    {"GET /api/v1/services/{}", "rsoc"},
    {"POST /api/v1/services/{}/test-alert", "so"},
    {"POST /api/v1/services/{}/tokens", "o"},
    {"GET /api/v1/services/{}/tokens", "o"},
    {"POST /api/v1/services/{}/tokens/revoke", "o"},
    {"GET /api/v1/providers", "o"},
    {"PATCH /api/v1/providers/{}", "o"},
    {"DELETE /api/v1/providers/{}", "o"},
    {"POST /api/v1/providers/{}/test-page", "o"},
    {"POST /api/v1/maintenance/preview", "so"},
    {"GET /api/v1/health", "ro"},
    {"GET /ui/status", "-rsaocp"},
    {"GET /ui/status/*", "-rsaocp"},
    {"GET /api/v1/schedules", "rsoc"},
    {"GET /api/v1/schedules/{}", "rsoc"},
    {"GET /api/v1/schedules/{}/on-call", "rsoc"},
    {"POST /api/v1/schedules/{}/overrides", "so"},
    {"POST /api/v1/schedules/{}/overrides/preview", "so"},
    {"POST /api/v1/schedules/{}/swaps", "so"},
    {"POST /api/v1/schedules/{}/swaps/{}/accept", "so"},
    {"DELETE /api/v1/schedules/{}/swaps/{}", "so"},
    {"GET /api/v1/on-call/report", "rsoc"},
    {"GET /api/v1/on-call/hours", "rsoc"},
    {"DELETE /api/v1/schedules/{}/overrides/{}", "so"},
    {"GET /api/v1/policies", "rsoc"},
    {"GET /api/v1/on-call/warnings", "rsoc"},
    {"GET /api/v1/people/{}/contacts", "so"},
    {"PUT /api/v1/people/{}/contacts", "so"},
    {"GET /api/v1/people/{}/notices", "so"},
    {"PATCH /api/v1/people/{}/notices", "so"},
    {"POST /api/v1/people/{}/commands", "so"},
    {"POST /api/v1/people/{}/test-page", "so"},
    {"POST /api/v1/people/{}/calendar", "so"},
    {"DELETE /api/v1/people/{}/calendar", "so"},
    {"GET /api/v1/status", "rsoc"},
    {"GET /api/v1/status/files", "rsoc"},
    {"GET /api/v1/status/incidents", "rsoc"},
    {"POST /api/v1/status/incidents", "so"},
    {"GET /api/v1/status/incidents/{}", "rsoc"},
    {"DELETE /api/v1/status/incidents/{}", "so"},
    {"POST /api/v1/status/incidents/{}/updates", "so"},
    {"PATCH /api/v1/status/incidents/{}/updates/{}", "so"},
    {"DELETE /api/v1/status/incidents/{}/updates/{}", "so"},
    {"GET /api/v1/changes", "rsoc"},
    {"POST /api/v1/declaration-preview", "so"},
    {"POST /api/v1/incidents/{}/{}/tasks/{}/ticket", "so"},
    {"GET /api/v1/tracker", "o"},
    {"PATCH /api/v1/tracker", "o"},
    {"DELETE /api/v1/tracker", "o"},
    {"POST /api/v1/tracker/test", "o"},
    {"GET /tracker-findings", "ro"},
    {"GET /api/v1/people", "rsoc"},
    {"GET /api/v1/settings", "rsoc"},
    {"GET /api/v1/tasks", "rsoc"},
    {"GET /api/v1/insights", "rsoc"},
    {"GET /api/v1/insights/alerts", "rsoc"},
    {"GET /api/v1/firings", "rsoc"},
    {"GET /api/v1/alerts/{}/history", "rsoc"},
    {"GET /api/v1/incidents", "rsoc"},
    {"POST /api/v1/incidents", "so"},
    {"GET /api/v1/incidents/{}/{}", "rsoc"},
    {"PATCH /api/v1/incidents/{}/{}", "so"},
    {"POST /api/v1/incidents/{}/{}/commands", "so"},
    {"POST /api/v1/incidents/{}/{}/pages", "so"},
    {"POST /api/v1/incidents/{}/{}/conflicts", "so"},
    {"POST /api/v1/incidents/{}/{}/merge-report", "so"},
    {"GET /api/v1/incidents/{}/{}/postmortem", "rsoc"},
    {"PATCH /api/v1/incidents/{}/{}/postmortem", "so"},
    {"GET /api/v1/incidents/{}/{}/tasks", "rsoc"},
    {"POST /api/v1/incidents/{}/{}/tasks", "soc"},
    {"PATCH /api/v1/incidents/{}/{}/tasks/{}", "soc"},
    {"DELETE /api/v1/incidents/{}/{}/tasks/{}", "so"},
    {"GET /api/v1/incidents/{}/{}/timeline", "rsoc"},
    {"POST /api/v1/incidents/{}/{}/timeline", "soc"},
    {"PATCH /api/v1/incidents/{}/{}/timeline/{}", "so"},
    {"DELETE /api/v1/incidents/{}/{}/timeline/{}", "so"},
    {"POST /api/v1/incidents/{}/{}/updates", "so"}};

// Returns the method and an ApiTeam path for a route, with an incident's id in its place.
std::pair<std::string, std::string> sample_of(std::string route, const std::string& incident) {
  if (const auto at = route.find("{}/{}"); at != std::string::npos) route.replace(at, 5, incident);
  while (route.contains("{}")) route.replace(route.find("{}"), 2, "1");
  if (route.ends_with('/') && !route.ends_with(" /")) route += "x";
  if (route.ends_with('*')) route.pop_back();
  const std::string path = route.substr(route.find(' ') + 1);
  return {route.substr(0, route.find(' ')),
          path.starts_with("/api/v1") ? path.substr(7) : '/' + path};
}

TEST(ApiAccess, EachRouteAdmitsExactlyItsRoles) {
  ApiTeam team;
  std::set<std::string> served;
  const json index = team.read("//");
  for (const json& route : index["routes"]) {
    served.insert(route["method"].get<std::string>() + ' ' + route["path"].get<std::string>());
  }
  std::set<std::string> listed;
  for (const auto& [route, roles] : kRouteRoles) listed.insert(route);
  EXPECT_THAT(served, testing::ContainerEq(listed));
  const std::map<char, std::string> tokens = {{'-', ""},
                                              {'x', "Bearer wrong.0"},
                                              {'r', kReader},
                                              {'s', team.grant("ann", "responder")},
                                              {'a', team.grant("alerts", "alerts")},
                                              {'c', team.grant("agent", "scribe")},
                                              {'p', team.grant("ci", "planner")},
                                              {'o', kOperator}};
  for (const auto& [route, roles] : kRouteRoles) {
    const auto [method, path] = sample_of(route, "T1/C1");
    const bool open = roles.starts_with('-');
    for (const auto& [role, token] : tokens) {
      SCOPED_TRACE(route + " as " + role);
      const int refusal = open || roles.contains(role) ? 0 : role == '-' || role == 'x' ? 401 : 403;
      const auto refusal_for = [&, method = method, path = path](const std::string& who) {
        const char* query = route == "POST /api/v1/configuration" ? "?dry_run=true" : "";
        const int status = team.call(method, path + query, {}, {who}).status;
        return status == 401 || status == 403 ? status : 0;
      };
      EXPECT_EQ(refusal_for(token), refusal);
      if (role != 'r' && role != 's' && role != 'o') continue;
      // A cookie has its token's role below /api/v1, and none elsewhere.
      const std::string cookie = team.sign_in({{"token", token.substr(7)}});
      EXPECT_EQ(refusal_for(cookie), path.starts_with("//") && !open ? 401 : refusal);
    }
  }
}

TEST(ApiAccess, EachToolAdmitsExactlyItsRoles) {
  const std::map<std::string, std::string> tool_roles{
      {"search_incidents", "rsoc"}, {"get_incident", "rsoc"},  {"get_timeline", "rsoc"},
      {"list_tasks", "rsoc"},       {"search_alerts", "rsoc"}, {"get_alert", "rsoc"},
      {"who_is_on_call", "rsoc"},   {"why_paged", "rsoc"},     {"add_task", "soc"},
      {"finish_task", "soc"},       {"add_note", "soc"}};
  ApiTeam team;
  const std::map<char, std::string> tokens = {{'r', kReader},
                                              {'s', team.grant("ann", "responder")},
                                              {'a', team.grant("alerts", "alerts")},
                                              {'c', team.grant("agent", "scribe")},
                                              {'p', team.grant("ci", "planner")},
                                              {'o', kOperator}};
  const auto send = [&](const std::string& token, const char* method, const json& params) {
    return team.call("POST", "/mcp",
                     {{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", params}},
                     {token});
  };
  const json tools = send(kOperator, "tools/list", json::object()).body["result"]["tools"];
  ASSERT_EQ(tools.size(), tool_roles.size());
  for (const json& tool : tools) {
    json arguments = json::object();
    for (const std::string name : tool["inputSchema"].value("required", json::array()))
      arguments[name] = name == "incident" ? "T1/C1" : "U1";
    for (const auto& [role, token] : tokens) {
      SCOPED_TRACE(tool["name"].dump() + " as " + role);
      const bool is_admitted = tool_roles.at(tool["name"]).contains(role);
      const Answer answer =
          send(token, "tools/call", {{"name", tool["name"]}, {"arguments", arguments}});
      EXPECT_EQ(!answer.reply.body.contains("needs the role"), is_admitted);
      EXPECT_EQ(send(token, "tools/list", json::object())
                    .reply.body.contains("\"name\":" + tool["name"].dump()),
                is_admitted);
    }
  }
}

TEST(ApiAccess, NoRouteShowsAPrivateIncidentToAnOutsider) {
  ApiTeam team;
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Private one", "U1", 0, "C2");
  team.run();
  ASSERT_EQ(team.read("/incidents/T1/C2")["private"], true);
  const std::string bob = team.sign_in_from_slack("U2");
  for (const auto& [route, roles] : kRouteRoles) {
    if (!route.contains("/incidents/{}/{}")) continue;
    const auto [method, path] = sample_of(route, "T1/C2");
    EXPECT_EQ(team.call(method, path, {{"text", "x"}}, {bob}).status, 404) << route;
  }
}

TEST(ApiAccess, APeerWithAFullDiskServesReadsAndRefusesWrites) {
  ApiTeam team;
  const std::string path = team.declare({{"title", "Stored"}});
  const std::string cookie = team.sign_in({{"token", "operator.0123"}});
  ASSERT_THAT(team.titles(), ElementsAre("Stored"));
  team.cluster.store(0).set_disk_full(true);
  team.cluster.submit(0, team.request("PATCH", path, {{"title", "Lost"}}, {}));
  team.cluster.pass(100ms);
  ASSERT_EQ(team.read("/session", {cookie})["peer"]["read_only"], true);
  EXPECT_EQ(team.read(path, {cookie})["title"], "Stored");
  EXPECT_EQ(team.read("/incidents", {cookie})["incidents"].size(), 1);
  for (const auto& [route, roles] : kRouteRoles) {
    const auto [method, target] = sample_of(route, path.substr(path.find("default")));
    // The last two can serve a request that only reads.
    if (target.starts_with("//") || target == "/rehearsal" || target == "/mcp") continue;
    const int status = team.call(method, target == "/sign-ins/x" ? "/sign-ins/user-U1" : target,
                                 {{"token", "operator.0123"}}, {cookie})
                           .status;
    EXPECT_TRUE(status == 503 || method == "GET") << route << ": " << status;
  }
}

}  // namespace
}  // namespace tests::api
