#include "node/admin/api.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/support/admin_tokens.h"
#include "tests/support/manual.h"
#include "tests/support/replica_cluster.h"

namespace {

using nlohmann::json;
using testing::Contains;
using testing::HasSubstr;
using tests::ReplicaCluster;

class AdminApi : public testing::Test {
 protected:
  node::HttpReply ask(const std::string& target, const char* authorization = tests::kOperator) {
    node::HttpRequest request = ReplicaCluster::get(target);
    request.authorization = authorization;
    return cluster.ask(0, request);
  }

  // Expects a refusal with `status`, and returns its message.
  std::string refusal(const node::HttpReply& reply, int status) {
    EXPECT_EQ(reply.status, status) << reply.body;
    EXPECT_EQ(reply.content_type, node::kJson);
    const json body = json::parse(reply.body, nullptr, false);
    return body.is_object() ? body.value("error", "") : "";
  }

  ReplicaCluster cluster{1, 1};
};

TEST_F(AdminApi, WithoutAValidTokenNotEvenTheRoutesAreRevealed) {
  for (const char* target : {"/", "/status", "/metrics", "/no-such-thing"}) {
    EXPECT_THAT(refusal(ask(target, ""), 401), HasSubstr("Authorization: Bearer"));
    EXPECT_THAT(refusal(ask(target, "Bearer guessed"), 401), HasSubstr("does not know this token"));
  }
  EXPECT_THAT(ask("/status").body, HasSubstr("\"admin_refused\":8"));
  EXPECT_THAT(cluster.notices(0), Contains(HasSubstr("without a valid token")));
}

TEST_F(AdminApi, HealthNeedsNoToken) {
  EXPECT_EQ(ask("/healthz", "").status, 200);
  EXPECT_EQ(ask("/readyz", "").status, 200);
}

TEST_F(AdminApi, AReaderHasReadAccess) {
  EXPECT_EQ(ask("/status", tests::kReader).status, 200);
  EXPECT_EQ(ask("/metrics", tests::kReader).status, 200);
}

TEST_F(AdminApi, ListsItsRoutes) {
  const json routes = json::parse(ask("/").body)["routes"];
  for (const slack::Route& route : node::admin_routes()) {
    EXPECT_THAT(routes.dump(), HasSubstr(json(route.description).dump()));
  }
  EXPECT_THAT(routes.dump(), HasSubstr("/onboard"));
  for (const json& route : routes) {
    EXPECT_NE(route["what"], "") << route;
    EXPECT_NE(route["role"], "nobody") << route;
  }
}

// The OpenAPI document describes the routes under /api/v1, and /ui is the console.
TEST_F(AdminApi, TheManualListsExactlyTheAdminRoutes) {
  std::set<std::string> served;
  const json index = json::parse(ask("/").body);
  for (const json& route : index["routes"]) {
    const auto path = route["path"].get<std::string>();
    if (path.starts_with("/api/v1/") || path.starts_with("/ui")) continue;
    served.insert(route["method"].get<std::string>() + ' ' + path);
  }
  std::set<std::string> listed;
  for (const auto& route :
       tests::names_in_manual("docs/reference/http-api.md", "## Admin routes")) {
    const bool has_placeholder = route.ends_with("/KEY") || route.ends_with("/NAME");
    listed.insert(has_placeholder ? route.substr(0, route.rfind('/') + 1) : route);
  }
  EXPECT_THAT(listed, testing::ContainerEq(served));
}

TEST_F(AdminApi, AnUnknownPathOrWrongMethodGetsAdvice) {
  EXPECT_THAT(refusal(ask("/nowhere"), 404), HasSubstr("GET /"));
  EXPECT_THAT(refusal(ask("/status/x"), 404), HasSubstr("GET /"));
  node::HttpRequest post = ReplicaCluster::get("/status");
  post.method = "POST";
  EXPECT_THAT(refusal(cluster.ask(0, post), 405), HasSubstr("GET only"));
}

TEST_F(AdminApi, MalformedRequestsAreRefused) {
  EXPECT_THAT(refusal(ask("/status?a=%zz"), 400), HasSubstr("%XX"));
  for (const char* body : {"{", "[]", "1", "{} {}", "\"\xff\""}) {
    node::HttpRequest request = ReplicaCluster::get("/status");
    request.body = body;
    EXPECT_THAT(refusal(cluster.ask(0, request), 400), HasSubstr("one JSON object")) << body;
  }
}

TEST_F(AdminApi, IsNotServedOnTheSlackListener) {
  for (const char* target : {"/", "/status", "/metrics"}) {
    node::HttpRequest request = ReplicaCluster::get(target, node::Listener::kPublic);
    EXPECT_EQ(cluster.ask(0, request).status, 404);
  }
}

}  // namespace
