#include "node/admin/config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/admin/ask_admin.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace {

using nlohmann::json;
using testing::HasSubstr;
using tests::ReplicaCluster;

class AdminConfig : public testing::Test {
 protected:
  AdminConfig() { cluster.settle(); }

  node::HttpReply get(std::size_t peer, const std::string& key) {
    return cluster.ask(peer, ReplicaCluster::get("/config/" + key, node::Listener::kAdmin));
  }

  node::HttpReply put(std::size_t peer, const std::string& key, const json& body,
                      const char* authorization = tests::kOperator) {
    return tests::ask_admin(cluster, peer, "PUT", "/config/" + key, body.dump(), authorization);
  }

  node::HttpReply erase(std::size_t peer, const std::string& key, const std::string& body = "") {
    return tests::ask_admin(cluster, peer, "DELETE", "/config/" + key, body);
  }

  node::HttpReply list(const std::string& query) {
    return cluster.ask(0, ReplicaCluster::get("/config?" + query));
  }

  ReplicaCluster cluster{2, 1};
};

TEST_F(AdminConfig, AValueSetOnOnePeerIsReadOnAnother) {
  EXPECT_EQ(get(0, "colour").status, 404);
  const auto set = put(0, "colour", {{"value", {{"sky", "blue"}}}});
  ASSERT_EQ(set.status, 200) << set.body;
  ASSERT_TRUE(cluster.settle());
  const json read = json::parse(get(1, "colour").body);
  EXPECT_EQ(read["value"]["sky"], "blue");
  EXPECT_EQ(read["set_by"], "operator");
  EXPECT_EQ(read["version"], json::parse(set.body)["version"]);
}

TEST_F(AdminConfig, AStaleVersionChangesNothing) {
  const json first = json::parse(put(0, "k", {{"value", 1}, {"if_version", ""}}).body);
  EXPECT_EQ(put(0, "k", {{"value", 2}, {"if_version", first["version"]}}).status, 200);
  const auto stale = put(0, "k", {{"value", 3}, {"if_version", first["version"]}});
  EXPECT_EQ(stale.status, 409);
  EXPECT_THAT(stale.body, HasSubstr("nothing was changed"));
  EXPECT_EQ(put(0, "k", {{"value", 3}, {"if_version", ""}}).status, 409);
  EXPECT_EQ(json::parse(get(0, "k").body)["value"], 2);
}

TEST_F(AdminConfig, AReaderSetsNothingAndBadInputIsRefused) {
  EXPECT_EQ(put(0, "k", {{"value", 1}}, tests::kReader).status, 403);
  EXPECT_EQ(put(0, "k", {{"valu", 1}}).status, 400);
  EXPECT_EQ(put(0, "k", {{"value", 1}, {"if_version", 1}}).status, 400);
  EXPECT_EQ(put(0, "k", {{"value", std::string(20'000, 'x')}}).status, 400);
  EXPECT_EQ(put(0, "k%20k", {{"value", 1}}).status, 400);
  EXPECT_EQ(put(0, std::string(node::kConfigKeyBytesMax + 1, 'k'), {{"value", 1}}).status, 400);
  EXPECT_EQ(get(0, "k").status, 404);
}

TEST_F(AdminConfig, NumbersKeepTheirSpelling) {
  for (const std::string value : {"1712345678.000100", "1e3", "1.10", "-0", "1E-7",
                                  "123456789012345678901234567890", R"({"a":[0.10,{"b":2.50}]})"}) {
    const std::string field = "\"value\":" + value;
    const std::string body = "\xEF\xBB\xBF{ " + field + " }";
    EXPECT_THAT(tests::ask_admin(cluster, 0, "PUT", "/config/k?wait=all", body).body,
                HasSubstr(field + ","));
    EXPECT_THAT(get(1, "k").body, HasSubstr(field + ","));
    EXPECT_THAT(list("").body, HasSubstr(field + ","));
  }
}

TEST_F(AdminConfig, ADeletedKeyIsAbsentEverywhereAndCanBeCreatedAgain) {
  EXPECT_THAT(erase(0, "k").body, HasSubstr("it was never set"));
  const std::string version = json::parse(put(0, "k", {{"value", 1}}).body)["version"];
  EXPECT_EQ(erase(0, "k?if-version=stale").status, 400);
  EXPECT_EQ(erase(0, "k?if_version=stale").status, 409);
  EXPECT_EQ(erase(0, "k", R"({"if_version":""})").status, 409);
  EXPECT_EQ(erase(0, "k?if_version=a", R"({"if_version":"a"})").status, 400);
  EXPECT_EQ(tests::ask_admin(cluster, 0, "DELETE", "/config/k", "", tests::kReader).status, 403);
  const json deleted = json::parse(erase(0, "k?wait=all&if_version=" + version).body);
  EXPECT_EQ(deleted["deleted"], true);
  EXPECT_EQ(deleted["wait"]["satisfied"], true);
  EXPECT_EQ(get(1, "k").status, 404);
  EXPECT_THAT(erase(1, "k").body, HasSubstr("it was deleted"));
  EXPECT_EQ(list("").body, R"({"keys":[]})");
  EXPECT_EQ(put(1, "k", {{"value", 2}, {"if_version", version}}).status, 409);
  EXPECT_EQ(put(1, "k", {{"value", 2}, {"if_version", ""}}).status, 200);
}

TEST_F(AdminConfig, AConcurrentValueSurvivesADeletion) {
  put(0, "kept?wait=all", {{"value", 1}});
  put(0, "gone?wait=all", {{"value", 1}});
  cluster.cut(0, 1);
  put(1, "kept", {{"value", 2}});
  ASSERT_EQ(erase(0, "kept").status, 200);
  ASSERT_EQ(erase(0, "gone").status, 200);
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(json::parse(get(0, "kept").body)["value"], 2);
  EXPECT_EQ(get(1, "gone").status, 404);
}

TEST_F(AdminConfig, DeletingTheIncidentSettingsRestoresTheDefaults) {
  const std::string defaults = cluster.type(0, "settings");
  const json body = json::parse(R"({"value": {"permissions": {"declare": ["U012AB3CD"]}}})");
  ASSERT_EQ(put(0, "incident/settings", body).status, 200);
  EXPECT_NE(cluster.type(0, "settings"), defaults);
  ASSERT_EQ(erase(0, "incident/settings").status, 200);
  EXPECT_EQ(cluster.type(0, "settings"), defaults);
}

TEST_F(AdminConfig, ARiskyChangeIsOnlyAskedAboutAndOnlyOnRequest) {
  ASSERT_EQ(put(0, "incident/teams/web", {{"value", {{"members", {"U012AB3CD"}}}}}).status, 200);
  const json policy = json::parse(R"({"steps": [{"notify": [{"person": "U012AB3CD"}]}]})");
  ASSERT_EQ(put(0, "incident/policies/ops", {{"value", policy}}).status, 200);
  const json service{{"policy", "ops"}, {"team", "web"}};
  ASSERT_EQ(put(0, "incident/services/shop", {{"value", service}}).status, 200);
  for (const node::HttpReply& reply : {erase(0, "incident/teams/web?confirm=false"),
                                       erase(0, "incident/teams/web", R"({"confirm": false})")}) {
    EXPECT_EQ(reply.status, 428);
    EXPECT_THAT(json::parse(reply.body).at("risks").dump(), HasSubstr("shop"));
  }
  EXPECT_EQ(get(0, "incident/teams/web").status, 200);
  EXPECT_EQ(put(0, "mine?confirm=false", {{"value", 1}}).status, 200);
  EXPECT_EQ(erase(0, "incident/teams/web").status, 200);
}

TEST_F(AdminConfig, ListsThePrefixInPages) {
  for (std::size_t i = 0; i <= node::kConfigPageKeys; ++i) {
    put(0, "a/" + std::to_string(1000 + i), {{"value", i}});
  }
  put(0, "b", {{"value", 1}});
  erase(0, "a/1000");
  const json first = json::parse(list("prefix=a/").body);
  EXPECT_EQ(first["keys"].size(), node::kConfigPageKeys - 1);
  EXPECT_EQ(first["keys"][0], json::parse(get(0, "a/1001").body));
  const json second = json::parse(list("prefix=a/&after=" + first["next"].get<std::string>()).body);
  ASSERT_EQ(second["keys"].size(), 1U);
  EXPECT_EQ(second["keys"][0]["value"], node::kConfigPageKeys);
  EXPECT_FALSE(second.contains("next"));
  EXPECT_THAT(list("prefix=a*").body, HasSubstr("a prefix can have up to 128"));
  EXPECT_EQ(list("after=%00").status, 400);
}

}  // namespace
