// Maintenance windows for a service.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(ServiceWindows, HoldOnlyThatServiceUntilTheyEnd) {
  for (const char* body : {R"({"services": ["Shop"], "duration": "30s"})",
                           R"({"match": {"service": "shop"}, "duration": "30s"})"}) {
    Shop team(R"({"services": {"db": {"policy": "managers"}}})");
    team.write("POST", "/maintenance", json::parse(body));
    team.trigger("Disk");
    team.token = team.token_for("db", "db");
    team.trigger("Lag");
    EXPECT_THAT(team.news(), ElementsAre("ntfy cy")) << body;
    team.wait(40s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann")) << body;
  }
}

TEST(ServiceWindows, StillMatchASendersOwnLabel) {
  Shop team;
  team.write("POST", "/maintenance", {{"match", {{"service", "cart"}}}, {"duration", "1h"}});
  team.send_group({team.alert("web-1", {{"service", "cart"}})});
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST(ServiceWindows, NeedServicesThatExist) {
  Shop team;
  for (const char* services : {R"(["shpo"])", "[]", R"([""])"}) {
    const json body{
        {"services", json::parse(services)}, {"match", json::object()}, {"duration", "1h"}};
    EXPECT_EQ(team.call("POST", "/maintenance", body).status, 400) << services;
  }
}

}  // namespace
}  // namespace tests::paging
