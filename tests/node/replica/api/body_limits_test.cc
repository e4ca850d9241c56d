// Every route has a body limit, which the listener and the replica both enforce.
#include "node/replica/body_limits.h"

#include "node/net/http_parser.h"
#include "slack/features.h"
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::HasSubstr;

struct RouteLimits : testing::Test {
  // Returns the listener's refusal of a request of which only the head has arrived, or "".
  std::string refusal(const std::string& line, std::size_t length,
                      const std::string& authorization = kOperator, bool admin = true) const {
    node::HttpParser parser(SIZE_MAX, [&](const node::HttpRequest& head) {
      return admin ? limits.on_admin(head, local, granted) : limits.on_public(head);
    });
    std::string head = line + " HTTP/1.1\r\nContent-Length: " + std::to_string(length) + "\r\n";
    if (!authorization.empty()) head += "Authorization: " + authorization + "\r\n";
    std::size_t taken = 0;
    parser.put(head + "\r\n", taken);
    return parser.refusal().text;
  }

  static std::string path_for(std::string pattern) {
    while (pattern.contains("{}")) pattern.replace(pattern.find("{}"), 2, "x");
    return pattern.size() > 1 && pattern.ends_with('/') ? pattern + 'x' : pattern;
  }

  const node::BodyLimits limits;
  const std::vector<node::AdminToken> local = {
      {"operator", node::AdminRole::kOperator, node::hash_token(node::bearer_token(kOperator))},
      {"reader", node::AdminRole::kReader, node::hash_token(node::bearer_token(kReader))}};
  const std::vector<node::AdminToken> granted = {
      {"grafana", node::AdminRole::kAlerts, node::hash_token("grafana.0123")},
      {"ann", node::AdminRole::kResponder, node::hash_token("ann.0123")}};
};

TEST_F(RouteLimits, EveryAdminRouteRefusesOneByteMoreThanItsListedLimit) {
  ApiTeam team;
  const json routes = team.read("//").at("routes");
  ASSERT_GT(routes.size(), 60U);
  for (const json& route : routes) {
    const std::string method = route.at("method");
    const std::string path = path_for(route.at("path"));
    const std::string line = std::string(method).append(" ").append(path);
    SCOPED_TRACE(line);
    const std::size_t limit = route.at("body_bytes_max");
    EXPECT_LE(
        limit,
        (path == "/import"                                                                  ? 32U
         : path.starts_with("/api/v1/alerts/")                                              ? 16U
         : path == "/apply" || path == "/rehearsal-copy" || path == "/api/v1/configuration" ? 4U
                                                                                            : 1U)
            << 20);
    EXPECT_EQ(refusal(line, limit), "");
    const std::string message = refusal(line + "?a=b", limit + 1);
    EXPECT_THAT(message, HasSubstr("limit of " + std::to_string(limit) + " bytes"));
    node::HttpRequest request = team.request(method, '/' + path, {}, {});
    request.body.assign(limit + 1, ' ');
    const node::HttpReply reply = team.cluster.ask(0, std::move(request));
    EXPECT_EQ(reply.status, 413);
    EXPECT_EQ(json::parse(reply.body).value("error", ""), message);
  }
}

TEST_F(RouteLimits, EveryPublicRouteHasItsOwn) {
  for (const auto& feature : slack::make_features()) {
    for (const slack::Route& route : feature->routes()) {
      if (route.access != slack::Access::kPublic) continue;
      const std::string line = std::string(route.method).append(" ").append(route.path);
      EXPECT_EQ(refusal(line, route.body_bytes_max, "", false), "") << line;
      EXPECT_NE(refusal(line, route.body_bytes_max + 1, "", false), "") << line;
    }
  }
  EXPECT_THAT(refusal("GET /readyz", 8193, "", false), HasSubstr("8192 bytes"));
  EXPECT_THAT(refusal("POST /import", 1 << 20, kOperator, false), HasSubstr("unknown method"));
  EXPECT_EQ(refusal("POST /slack/events", 64 << 20, "", false), "") << "limits.body_bytes applies";
}

TEST_F(RouteLimits, OnlyAnOperatorMaySendTheLargestBodies) {
  EXPECT_EQ(refusal("POST /import", 32 << 20), "");
  for (const std::string other : {kReader, "Bearer alice.0123"}) {
    EXPECT_EQ(refusal("POST /import", 1 << 20, other), "");
    EXPECT_THAT(refusal("POST /import", (1 << 20) + 1, other), HasSubstr("may not use this route"));
  }
  EXPECT_THAT(refusal("POST /onboard", (128 << 10) + 1, ""), HasSubstr("without a token"));
}

TEST_F(RouteLimits, OnlyATokenThatMayDeliverAlertsMaySendLargeOnes) {
  const std::string line = "POST /api/v1/alerts/grafana";
  EXPECT_EQ(refusal(line, 16 << 20, "Bearer grafana.0123"), "");
  for (const char* other : {"Bearer ann.0123", "Bearer grafana.4567"}) {
    EXPECT_THAT(refusal(line, (1 << 20) + 1, other), HasSubstr("may not use this route"));
  }
  EXPECT_THAT(refusal("POST /import", 2 << 20, "Bearer grafana.0123"),
              HasSubstr("may not use this route"));
}

TEST_F(RouteLimits, TheLargestValueFitsWithEveryCharacterEscaped) {
  ApiTeam team;
  node::HttpRequest request = team.request("PUT", "//config/k", {}, {});
  request.body = R"({"value": ")";
  for (std::size_t i = 2; i < crdt::kValueBytesMax; ++i) request.body += "\\u0041";
  request.body += "\"}";
  EXPECT_EQ(team.cluster.ask(0, request).status, 200);
}

}  // namespace
}  // namespace tests::api
