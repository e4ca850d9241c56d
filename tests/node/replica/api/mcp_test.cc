// The endpoint for agents: its tools, and the rules of both revisions of the protocol.
#include <random>

#include "node/mcp/protocol.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

json mcp_request(const std::string& method, const json& params = json::object()) {
  return {{"jsonrpc", "2.0"}, {"id", 0}, {"method", method}, {"params", params}};
}

struct Agent : testing::Test {
  // Returns the result, or {"error": TEXT}.
  json use(const std::string& tool, const json& arguments, std::size_t peer = 0) {
    const json result = team.write(
        "POST", "/mcp", mcp_request("tools/call", {{"name", tool}, {"arguments", arguments}}),
        {token, peer})["result"];
    const std::string text = result["content"][0]["text"];
    return result["isError"] == true ? json{{"error", text}} : json::parse(text);
  }

  std::string declare(const json& body) { return team.declare(body).substr(11); }

  Shop team;
  std::string token = team.grant("agent", "scribe");
};

TEST_F(Agent, WorksOnAnIncidentThroughAnyPeerAndARetryCountsOnce) {
  const std::string id =
      declare({{"title", "Checkout is down"}, {"severity", "2"}, {"lead", "U1"}});
  const json found = use("search_incidents", {{"query", "checkout"}}, 1)["incidents"][0];
  EXPECT_EQ(found["id"], id);
  EXPECT_EQ(found["severity"], "SEV2");
  EXPECT_EQ(found["lead"], "Ann");
  for (const std::size_t peer : {0U, 1U, 2U}) {
    const json task{{"incident", id}, {"text", "roll back"}, {"assignee", "U2"}, {"key", "a"}};
    EXPECT_EQ(use("add_task", task, peer)["task"]["number"], "1");
    EXPECT_EQ(use("add_note", {{"incident", id}, {"text", "The pool is full"}, {"key", "b"}},
                  peer)["added"],
              true);
  }
  EXPECT_THAT(use("list_tasks", {{"assignee", "U2"}})["tasks"], SizeIs(1));
  EXPECT_EQ(use("finish_task", {{"incident", id}, {"task", 1}}, 1)["task"]["status"], "done");
  EXPECT_EQ(use("finish_task", {{"incident", id}, {"task", "#1"}})["task"]["status"], "done");
  EXPECT_THAT(use("get_incident", {{"incident", id}}, 2)["tasks"], SizeIs(1));
  const json timeline = use("get_timeline", {{"incident", id}})["timeline"];
  const auto is_note = [](const json& one) { return one.dump().contains("The pool is full"); };
  EXPECT_EQ(std::ranges::count_if(timeline, is_note), 1);
  EXPECT_THAT(timeline.back()["text"].get<std::string>(), HasSubstr("agent"));
}

TEST_F(Agent, SaysWhoIsOnCallAndWhySomeoneWasPaged) {
  team.apply(json::parse(R"({"schedules": {"days": {"layers": [
      {"start": "2020-01-06T09:00", "period": "1 week", "participants": ["U3"]}]}}})"));
  EXPECT_EQ(use("who_is_on_call", nullptr)["schedules"][0]["on_call"], json({"Cy"}));
  EXPECT_EQ(use("who_is_on_call", {{"name", " Shop"}})["steps"][1]["people"], json({"Bob"}));
  EXPECT_EQ(use("who_is_on_call", {{"name", "sho"}})["policy"], "checkout");
  EXPECT_THAT(use("who_is_on_call", {{"name", "nope"}}).value("error", ""), HasSubstr("nope"));
  team.trigger("disk", "critical");
  team.wait(70s);
  const json why = use("why_paged", {{"person", "U2"}}, 1);
  EXPECT_THAT(why["history"].dump(), HasSubstr("Ann did not answer"));
  const json alert = use("search_alerts", {{"state", "firing"}})["alerts"][0];
  EXPECT_EQ(alert["id"], why["alerts"][0]["id"]);
  EXPECT_EQ(use("get_alert", {{"alert", alert["id"]}})["paged"], json({"Ann", "Bob"}));
}

TEST_F(Agent, GetsShortResultsThatSayWhatIsMissing) {
  std::string id;
  for (int i = 0; i < 21; ++i) id = declare({{"title", "Incident " + std::to_string(i)}});
  const json first = use("search_incidents", json::object());
  EXPECT_THAT(first["incidents"], SizeIs(20));
  const json rest =
      use("search_incidents", {{"after", first_match(first["more"], R"(after: (\w+))")}});
  EXPECT_THAT(rest["incidents"], SizeIs(1));
  EXPECT_FALSE(rest.contains("more"));

  for (int i = 0; i < 45; ++i)
    use("add_task", {{"incident", id}, {"text", std::string(2000, 'x')}});
  const json incident = use("get_incident", {{"incident", id}});
  EXPECT_THAT(incident["more"].get<std::string>(), HasSubstr("5 more tasks"));
  EXPECT_LT(incident.dump().size(), 30'000U);
  const std::string before =
      first_match(use("get_timeline", {{"incident", id}})["more"], R"(before: (\d+))");
  EXPECT_THAT(use("get_timeline", {{"incident", id}, {"before", before}})["timeline"],
              SizeIs(std::stoul(before)));

  EXPECT_FALSE(incident.contains("warning"));
  team.split_off(2);
  team.wait(20s);
  EXPECT_THAT(use("get_incident", {{"incident", id}}, 2)["warning"].get<std::string>(),
              HasSubstr("cut off from 2 of the 2"));
}

TEST_F(Agent, LearnsNothingOfAPrivateIncident) {
  const std::string id = declare({{"title", "A breach"}, {"private", true}});
  team.write("POST", "/incidents/" + id + "/tasks", {{"text", "rotate the keys"}});
  team.write("POST", "/incidents/" + id + "/pages", {{"to", "U1"}});
  team.wait(5s);
  EXPECT_THAT(use("search_incidents", {{"query", "breach"}})["incidents"], IsEmpty());
  EXPECT_THAT(use("list_tasks", nullptr)["tasks"], IsEmpty());
  EXPECT_THAT(use("why_paged", {{"person", "U1"}})["incidents"], IsEmpty());
  for (const char* tool : {"get_incident", "get_timeline"})
    EXPECT_THAT(use(tool, {{"incident", id}}).dump(), HasSubstr("no such incident"));
  EXPECT_THAT(use("add_note", {{"incident", id}, {"text", "x"}}).dump(),
              HasSubstr("no such incident"));
}

TEST_F(Agent, GetsAClearErrorForBadArgumentsAndStoresNothing) {
  const std::string id = declare({{"title", "Checkout is down"}});
  token = kOperator;
  const std::map<std::string, json> errors{
      {"text: expected", {{"incident", id}}},
      {"unknown argument", {{"incident", id}, {"text", "x"}, {"owner", "U1"}}},
      {"incident: expected", {{"incident", id + "/commands?"}, {"text", "resolve"}}},
      {"assignee: expected", {{"incident", id}, {"text", "x"}, {"assignee", {"U1"}}}},
      {"a name, a handle", {{"incident", id}, {"text", "x"}, {"assignee", "nobody-at-all"}}},
      {"a date such as", {{"incident", id}, {"text", "x"}, {"due", "soon"}}},
      {"expected an object", "x"}};
  for (const auto& [error, arguments] : errors)
    EXPECT_THAT(use("add_task", arguments).value("error", ""), HasSubstr(error));
  EXPECT_THAT(team.read("/incidents/" + id)["tasks"], IsEmpty());
}

TEST_F(Agent, AnotherOriginAndAStreamAreRefused) {
  EXPECT_EQ(team.call("GET", "/mcp", nullptr, {token}).status, 405);
  node::HttpRequest request = team.request("POST", "/mcp", mcp_request("ping"), {token});
  request.host = "muster.test";
  request.origin = "https://evil-muster.test";
  EXPECT_EQ(team.cluster.ask(0, request).status, 403);
  request.origin = "https://muster.test";
  EXPECT_EQ(team.cluster.ask(0, request).status, 200);
}

// Returns the status, and the error's code or the result.
std::pair<int, json> mcp_reply(const json& message, const node::mcp::Headers& headers) {
  const auto reply = std::get<node::mcp::Reply>(
      node::mcp::read_message(message.dump(), headers, slack::Role::kScribe));
  json body = reply.body.empty() ? json() : json::parse(reply.body);
  return {reply.status, body.contains("error") ? body["error"]["code"] : body["result"]};
}

TEST(McpProtocol, FollowsTheRevisionsThatBeginWithInitialize) {
  const auto agreed = [](const char* asked) {
    return mcp_reply(mcp_request("initialize", {{"protocolVersion", asked}}), {})
        .second["protocolVersion"];
  };
  EXPECT_EQ(agreed("2025-06-18"), "2025-06-18");
  EXPECT_EQ(agreed("2024-11-05"), "2025-11-25");
  EXPECT_EQ(mcp_reply({{"jsonrpc", "2.0"}, {"method", "notifications/initialized"}}, {}).first,
            202);
  EXPECT_EQ(mcp_reply(mcp_request("ping"), {"2025-11-25", "", ""}), std::pair(200, json::object()));
  EXPECT_EQ(mcp_reply(mcp_request("prompts/list"), {}), std::pair(200, json(-32601)));
  EXPECT_EQ(mcp_reply(mcp_request("tools/call", {{"name", "ack"}}), {}),
            std::pair(200, json(-32602)));
  EXPECT_EQ(mcp_reply(json::array({mcp_request("ping")}), {}), std::pair(400, json(-32600)));
}

TEST(McpProtocol, FollowsTheStatelessRevision) {
  constexpr const char* kNew = "2026-07-28";
  const auto stating = [](const char* method, const char* version) {
    return mcp_request(method, {{"name", "list_tasks"},
                                {"_meta", {{"io.modelcontextprotocol/protocolVersion", version}}}});
  };
  for (const char* method : {"server/discover", "tools/list"}) {
    const json result = mcp_reply(stating(method, kNew), {kNew, method, ""}).second;
    EXPECT_EQ(result["resultType"], "complete");
    EXPECT_EQ(result["cacheScope"], "private");
  }
  const std::pair contradiction(400, json(-32020));
  EXPECT_EQ(mcp_reply(stating("tools/list", kNew), {"2025-11-25", "tools/list", ""}),
            contradiction);
  EXPECT_EQ(mcp_reply(stating("tools/list", kNew), {kNew, "ping", ""}), contradiction);
  EXPECT_EQ(mcp_reply(stating("tools/call", kNew), {kNew, "tools/call", "add_note"}),
            contradiction);
  EXPECT_EQ(mcp_reply(stating("ping", kNew), {kNew, "ping", ""}), std::pair(404, json(-32601)));
  EXPECT_EQ(mcp_reply(stating("ping", "2099-01-01"), {"2099-01-01", "ping", ""}),
            std::pair(400, json(-32022)));
}

TEST(McpProtocol, NoArgumentLeadsAToolToAnotherRoute) {
  std::mt19937 random(115);  // NOLINT(cert-msc32-c,cert-msc51-cpp,bugprone-random-generator-seed)
  const std::vector<std::string> pieces{"T1",  "C1",       "/", "..", "?",  "#",
                                        "%2F", "commands", " ", "&",  "~2", "\n"};
  std::size_t accepted = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string id;
    for (auto count = 1 + random() % 5; count > 0; --count) id += pieces[random() % pieces.size()];
    const json params{{"name", "add_note"}, {"arguments", {{"incident", id}, {"text", "x"}}}};
    const auto read =
        node::mcp::read_message(mcp_request("tools/call", params).dump(), {}, slack::Role::kScribe);
    const auto* call = std::get_if<node::mcp::ToolCall>(&read);
    if (call == nullptr) continue;
    ++accepted;
    const std::string target =
        std::get<node::RouteCall>(call->tool->next(call->arguments, {})).target;
    EXPECT_TRUE(slack::match_path("/api/v1/incidents/{}/{}/timeline", slack::route_path(target)))
        << id;
  }
  EXPECT_GT(accepted, 0U);
}

}  // namespace
}  // namespace tests::paging
