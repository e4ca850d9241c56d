// A script's body fires and resolves whatever other fields it has.
#include "slack/base/json/json_file.h"
#include "slack/features/alerts/formats/monitors.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

void expect_script_resolves(Shop& team, json body, bool is_listed = false) {
  SCOPED_TRACE(body.dump());
  const auto send = [&] { return team.send_body((is_listed ? json::array({body}) : body).dump()); };
  EXPECT_EQ(send().status, 200);
  EXPECT_THAT(team.read("/alerts")["alerts"], SizeIs(1));
  body["status"] = "resolved";
  EXPECT_EQ(json::parse(send().body)["action"], "updated");
  EXPECT_THAT(team.read("/alerts")["alerts"], IsEmpty());
}

TEST(ScriptBodies, ThatFitAMonitorEndWithAStatus) {
  Shop team;
  for (const char* body : {R"({"title": "a", "state": "alerting"})",
                           R"({"title": "b", "state": "alerting", "status": "firing"})",
                           R"({"title": "c", "org": {"id": 5}, "labels": {"env": "prod"}})",
                           R"({"title": "d", "state": "down", "alert_uid": 1})",
                           R"({"title": "e", "state": "down", "ruleName": "r"})",
                           R"({"title": "f", "state": "down", "issueUrl": "u", "id": 1})"}) {
    for (const bool is_listed : {false, true})
      expect_script_resolves(team, json::parse(body), is_listed);
  }
}

TEST(ScriptBodies, KeepTheirTitleBesideTheFieldsOfOtherMonitors) {
  Shop team;
  json bodies = json::parse(R"({"check": {"check_id": 3, "current_state": "critical"},
                                "list": {"alerts": [{"startsAt": "today"}]}})");
  for (const auto& [path, content] : slack::monitor_files()) {
    const json body = slack::parse_edited_file(content).value()["tests"][0]["body"];
    if (body.is_object() && !body.contains("title") && !body.contains("groupKey"))
      bodies[std::string(path)] = body;
  }
  for (const auto& item : bodies.items()) {
    item.value()["title"] = item.key();
    expect_script_resolves(team, item.value());
    EXPECT_EQ(team.listed(item.key())["title"], item.key());
  }
}

}  // namespace
}  // namespace tests::paging
