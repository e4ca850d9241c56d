// The query parameters that the routes' rows declare.
#include <fstream>
#include <regex>
#include <set>
#include <sstream>

#include "node/web/routes.h"
#include "slack/base/json/yaml.h"
#include "slack/base/text/ascii.h"
#include "slack/features.h"
#include "tests/node/replica/api/client.h"
#include "tests/support/places.h"

namespace tests::api {
namespace {

using NamesByRoute = std::map<std::string, std::set<std::string>>;

// Their handlers must not be called.
std::vector<slack::Route> all_route_rows() {
  std::vector<slack::Route> rows(node::admin_routes().begin(), node::admin_routes().end());
  rows.insert(rows.end(), node::web_routes().begin(), node::web_routes().end());
  for (const auto& feature : slack::make_features()) {
    for (const slack::Route& route : feature->routes()) rows.push_back(route);
  }
  return rows;
}

NamesByRoute documented_parameters() {
  std::ostringstream text;
  text << std::ifstream(source_dir() + "/docs/openapi.yaml").rdbuf();
  const json document = slack::parse_yaml(text.str(), 64).value();
  NamesByRoute found;
  for (const auto& [path, item] : document.at("paths").items()) {
    const std::string pattern = std::regex_replace(path, std::regex(R"(\{\w+\})"), "{}");
    for (const auto& [method, operation] : item.items()) {
      if (method == "parameters") continue;
      auto& names = found[crdt::concat(method, " /api/v1", pattern)];
      for (const json* holder : {&item, &operation}) {
        for (const json& listed : holder->value("parameters", json::array())) {
          const std::string target = listed.value("$ref", "");
          const json& one =
              target.empty() ? listed : document.at(json::json_pointer(target.substr(1)));
          if (one.at("in") == "query") names.insert(one.at("name").get<std::string>());
        }
      }
    }
  }
  return found;
}

TEST(RouteParameters, AreThoseOfTheOpenApiDocument) {
  NamesByRoute declared;
  for (const slack::Route& route : all_route_rows()) {
    EXPECT_TRUE(route.serve) << route.path;
    if (!route.path.starts_with(slack::kApiPrefix)) continue;
    auto& names = declared[crdt::concat(slack::to_lower(route.method), " ", route.path,
                                        route.path.ends_with('/') ? "{}" : "")];
    for (const std::string_view name : route.parameters.names) names.emplace(name);
  }
  EXPECT_THAT(declared, testing::ContainerEq(documented_parameters()));
}

TEST(RouteParameters, OnlyMonitorsAndLinksMayAddOthers) {
  using slack::Access;
  const slack::Form typo = slack::Form::parse("typo=1").value();
  for (const slack::Route& route : all_route_rows()) {
    const bool is_accepted = route.parameters.check(typo).has_value();
    if (route.access == Access::kAlerts || route.access == Access::kStatusPage) {
      EXPECT_TRUE(is_accepted) << route.path;
    } else if (route.access != Access::kPublic && route.access != Access::kOpen) {
      EXPECT_FALSE(is_accepted) << route.path;
    }
  }
}

TEST(RouteParameters, AnUnknownOneIsRefusedByName) {
  ApiTeam team;
  for (const char* target :
       {"//audit?typo=1", "//status?typo=1", "/incidents?typo=1", "/alerts?typo=1",
        "/firings?typo=1", "/firings?typo=", "/on-call/hours?typo=1", "/schedules?typo=1"}) {
    const Answer answer = team.call("GET", target);
    EXPECT_EQ(answer.status, 400) << target;
    EXPECT_THAT(answer.body.value("error", ""), testing::HasSubstr("typo")) << target;
  }
  EXPECT_THAT(team.call("GET", "/schedules/primary/on-call?time=1").body.value("error", ""),
              testing::EndsWith("this route takes at"));
}

TEST(RouteParameters, AChangeOfAFeatureCanWaitForReplication) {
  ApiTeam team;
  const Answer declared = team.call("POST", "/incidents?wait=all&timeout=2s", {{"title", "Down"}});
  EXPECT_EQ(declared.status, 201);
  EXPECT_EQ(declared.body.at("wait").at("durable_on").size(), 3U);
  EXPECT_EQ(team.call("POST", "/incidents?wait=most", {{"title", "Slow"}}).status, 400);
  EXPECT_EQ(team.read("/incidents").at("incidents").size(), 1U);
  EXPECT_EQ(team.call("GET", "/incidents?wait=all").status, 400);
}

}  // namespace
}  // namespace tests::api
