// The credentials of senders, and the responses that PagerDuty's and Opsgenie's clients expect.
#include "slack/base/text/base64.h"
#include "tests/node/replica/alerts/events.h"

namespace tests::alerts {
namespace {

struct EventSenders : testing::Test {
  std::string new_token(const std::string& name, const std::string& role, bool routing_key) {
    const json body{{"name", name}, {"role", role}, {"routing_key", routing_key}};
    std::string token = desk.write("POST", "/tokens", body)["token"];
    desk.cluster.pass(1s);
    return token;
  }

  api::Answer send(const std::string& target, const std::string& header, const json& body) {
    node::HttpRequest http = desk.request("POST", '/' + target, body, {""});
    http.authorization = header;
    node::HttpReply reply = desk.cluster.ask(1, http);
    return {reply.status, json::parse(reply.body), std::move(reply)};
  }

  api::Answer enqueue(const std::string& key, const std::string& change = "{}") {
    json body = changed_sample("pagerduty", change);
    body["routing_key"] = key;
    return send("/v2/enqueue", "", body);
  }

  // Returns the status for each way to send the token without "Bearer".
  std::vector<int> statuses_for(const std::string& token) {
    const std::string path = "/api/v1/alerts/generic";
    const json body{{"title", "Disk"}, {"message", "Disk"}, {"alias", "disk"}};
    return {send(path + "?token=" + token, "", body).status,
            send(path, "Basic " + slack::to_base64("anybody:" + token), body).status,
            send(path, "Basic " + slack::to_base64(token + ':'), body).status,
            send("/api/v1/alerts/grafana?token=" + token, "", changed_sample("grafana")).status,
            send("/v2/alerts?apiKey=" + token, "", body).status,
            send("/v2/alerts", "GenieKey " + token, body).status,
            enqueue(token).status};
  }

  Desk desk;
};

TEST_F(EventSenders, EveryFormOfATokenWorksUntilItIsRevoked) {
  for (const bool routing_key : {false, true}) {
    const std::string name = routing_key ? "pd" : "monitor";
    const std::string token = new_token(name, "alerts", routing_key);
    EXPECT_EQ(token.size() == 32, routing_key);
    EXPECT_THAT(statuses_for(token), ElementsAre(200, 200, 200, 200, 202, 202, 202));
    EXPECT_EQ(send("/api/v1/alerts/generic", "Bearer " + token, {{"title", "Disk"}}).body["action"],
              "repeated");
    EXPECT_EQ(desk.incidents(1).back().mentions("sent by " + name), 1);
    EXPECT_THAT(statuses_for(token.substr(0, token.size() - 1) + 'x'), testing::Each(401));
    desk.write("POST", "//admins/revoke?wait=all", {{"name", name}});
    EXPECT_THAT(statuses_for(token), testing::Each(401));
    const std::string finding = desk.finding("refused-alerts", 1);
    EXPECT_THAT(finding, AllOf(HasSubstr("with the token " + name), Not(HasSubstr(token))));
    EXPECT_EQ(desk.stores_with(token), 0);
  }
}

TEST_F(EventSenders, OnlyTheRoleAlertsMayLeaveOutBearerAndOnlyToDeliver) {
  for (const char* role : {"reader", "responder", "operator"})
    EXPECT_THAT(statuses_for(new_token(std::string("a-") + role, role, false)), testing::Each(403));
  EXPECT_THAT(enqueue("operator.0123").reply.body, HasSubstr("--role alerts"));
  EXPECT_THAT(desk.incidents(1), IsEmpty());
  const json wider{{"name", "wide"}, {"role", "operator"}, {"routing_key", true}};
  EXPECT_EQ(desk.call("POST", "/tokens", wider).status, 400);

  const std::string key = new_token("pd", "alerts", true);
  const json body{{"title", "Disk"}, {"routing_key", key}};
  EXPECT_EQ(send("/api/v1/incidents?token=" + key, "", body).status, 401);
  EXPECT_EQ(send("/api/v1/incidents", "Bearer " + key, body).status, 403);
  const api::Answer anonymous = send("/api/v1/alerts/generic", "", body);
  EXPECT_EQ(anonymous.status, 401);
  EXPECT_THAT(app::header_of(anonymous.reply, "WWW-Authenticate"), testing::StartsWith("Basic "));
}

TEST_F(EventSenders, AKeyBelongsToItsSenderAndToTheReplacementOfItsToken) {
  const char* resolve = R"({"event_action": "resolve", "payload": null})";
  EXPECT_EQ(enqueue(new_token("pd", "alerts", true)).body["action"], "opened");
  EXPECT_EQ(enqueue(new_token("other", "alerts", true), resolve).body["action"], "unmatched");
  EXPECT_EQ(enqueue(new_token("pd.v2", "alerts", true), resolve).body["action"], "updated");
}

TEST_F(EventSenders, GetPagerDutysResponses) {
  const std::string key = new_token("pd", "alerts", true);
  const api::Answer first = enqueue(key, R"({"dedup_key": null})");
  EXPECT_EQ(first.status, 202);
  EXPECT_EQ(first.body["status"], "success");
  EXPECT_NE(enqueue(key, R"({"dedup_key": null})").body["incident"], first.body["incident"]);
  const json resolve{{"event_action", "resolve"}, {"dedup_key", first.body["dedup_key"]}};
  const json resolved = enqueue(key, resolve.dump()).body;
  EXPECT_EQ(resolved["action"], "updated");
  EXPECT_EQ(resolved["incident"], first.body["incident"]);
  const api::Answer invalid = enqueue(key, R"({"payload": null})");
  EXPECT_EQ(invalid.status, 400);
  EXPECT_EQ(invalid.body["status"], "invalid event");
  EXPECT_EQ(invalid.body["errors"], json::array({"$.payload.summary: is missing"}));
  EXPECT_THAT(desk.finding("refused-alerts", 1),
              AllOf(HasSubstr("with the token pd"), HasSubstr("$.payload.summary")));
}

TEST_F(EventSenders, CloseAnOpsgenieAlertByItsEncodedAlias) {
  const std::string header = "GenieKey " + new_token("genie", "alerts", false);
  const api::Answer created =
      send("/v2/alerts", header, {{"message", "Disk"}, {"alias", "db 1/+ü"}, {"priority", "P1"}});
  EXPECT_EQ(created.body["result"], "Request will be processed");
  EXPECT_EQ(desk.only(1).severity, "1");
  const std::string alert = "/v2/alerts/db%201%2F+%C3%BC";
  EXPECT_EQ(send(alert + "/acknowledge", header, {}).body["incident"], created.body["incident"]);
  EXPECT_EQ(send("/v2/alerts/%zz/close", header, {}).status, 400);
  EXPECT_EQ(send("/v2/alerts/other/close", header, {}).body["action"], "unmatched");
  const api::Answer closed = send(alert + "/close?identifierType=alias", header, {});
  EXPECT_EQ(closed.status, 202);
  EXPECT_EQ(closed.body["action"], "updated");
}

TEST_F(EventSenders, ServeTheRestOfOpsgeniesRoutes) {
  desk.write("POST", "//apply", json::parse(R"({"heartbeats": {"backup": {"every": "1h"}},
      "policies": {"ops": {"steps": [{"notify": [{"person": "U1"}]}]}},
      "alerts": {"rules": [{"page": "ops"}]}})"));
  const std::string header = "GenieKey " + new_token("genie", "alerts", false);
  const auto ask = [&](const char* method, const std::string& target, const json& body = {}) {
    node::HttpRequest http = desk.request(method, '/' + target, body, {""});
    http.authorization = header;
    const node::HttpReply reply = desk.cluster.ask(1, http);
    EXPECT_EQ(reply.status / 100, 2) << target << reply.body;
    desk.cluster.pass(2s);
    return json::parse(reply.body);
  };
  const std::string request =
      ask("POST", "/v2/alerts", {{"message", "Disk"}, {"alias", "db/1"}})["requestId"];
  const json status = ask("GET", "/v2/alerts/requests/" + request)["data"];
  EXPECT_EQ(status["success"], true);
  EXPECT_EQ(status["alertId"], "db/1");
  ask("PUT", "/v2/alerts/db%2F1/message", {{"message", "Disk is full"}});
  ask("PUT", "/v2/alerts/db%2F1/description", {{"description", "99% used"}});
  ask("POST", "/v2/alerts/db%2F1/notes", {{"note", "Ann is on it"}});
  const std::string id = desk.read("/alerts")["alerts"][0]["id"];
  EXPECT_THAT(desk.read("/alerts/" + id).dump(),
              AllOf(HasSubstr("Disk is full"), HasSubstr("99% used"), HasSubstr("Ann is on it")));
  ask("POST", "/v2/alerts/db%2F1/acknowledge");
  EXPECT_THAT(desk.attentions(), ElementsAre("acknowledged"));
  ask("POST", "/v2/alerts/db%2F1/unacknowledge");
  EXPECT_THAT(desk.attentions(), ElementsAre("escalating"));
  desk.write("POST", "/incidents/" + desk.only().name + "/commands", {{"text", "ack"}});
  desk.cluster.pass(2s);
  ask("POST", "/v2/alerts/db%2F1/acknowledge");
  ask("POST", "/v2/alerts/db%2F1/unacknowledge");
  EXPECT_THAT(desk.attentions(), ElementsAre("acknowledged"));
  for (const char* method : {"GET", "POST", "PUT", "PATCH"})
    EXPECT_EQ(ask(method, "/v2/heartbeats/Backup/ping")["result"], "PONG - Heartbeat received");
  EXPECT_EQ(desk.read("/heartbeats")["heartbeats"][0]["state"], "ok");
}

TEST_F(EventSenders, SnssFirstRequestWithoutCredentialsIsNoRefusedAlert) {
  EXPECT_EQ(send("/api/v1/alerts/cloudwatch", "", {{"Subject", "x"}}).status, 401);
  EXPECT_EQ(desk.finding("refused-alerts", 1), "");
  EXPECT_EQ(send("/api/v1/alerts/cloudwatch", "Bearer wrong", {{"Subject", "x"}}).status, 401);
  EXPECT_THAT(desk.finding("refused-alerts", 1), HasSubstr("(unknown)"));
}

}  // namespace
}  // namespace tests::alerts
