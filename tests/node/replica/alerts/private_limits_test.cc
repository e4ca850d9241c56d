// No limit on labels or texts makes a private alert public.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class PrivateLimits : public testing::Test {
 protected:
  void make_private(const char* match) {
    json file;
    file["alerts"]["rules"][0] = {{"match", json::parse(match)}, {"private", true}, {"lead", "U1"}};
    team.apply(file);
  }
  void declare(const std::string& source, const json& mapping) {
    team.apply({{"sources", {{source, mapping}}}});
  }
  json public_alerts() { return team.read("/alerts", {team.sign_in_from_slack("U3")})["alerts"]; }
  void expect_only_private(std::size_t count) {
    EXPECT_EQ(team.read("/alerts")["alerts"].size(), count);
    EXPECT_EQ(public_alerts().size(), 0U);
  }
  static json list_ending_with(const char* last) {
    json values;
    for (int i = 0; i < 300; ++i) values.push_back(std::to_string(i));
    values.push_back(last);
    return values;
  }

  Shop team;
  const std::string filler = std::string(5000, 'x');
};

TEST_F(PrivateLimits, ALongListInAGroup) {
  make_private(R"({"scope": "security"})");
  json alert = team.alert("", {{"alertname", "Leak"}});
  alert["labels"]["scope"] = list_ending_with("security");
  team.send_group({alert});
  expect_only_private(1);
}

TEST_F(PrivateLimits, LabelsThatAreTooLargeToStore) {
  make_private(R"({"scope": "security"})");
  json alert = team.alert("", {{"alertname", "Leak"}});
  alert["labels"]["scope"] = list_ending_with("security");
  alert["labels"]["dump"] = std::string(1'500'000, 'x');
  team.send_group({alert});
  expect_only_private(1);
  // The rules see the stored labels when the alert is listed again.
  const std::string id = team.read("/alerts").at("alerts").at(0).at("id");
  EXPECT_THAT(team.read("/alerts/" + id)["labels"].dump(), HasSubstr("security"));
}

TEST_F(PrivateLimits, ALongValueInAMapping) {
  make_private(R"({"alertname": "*security"})");
  std::size_t count = 0;
  for (const char* fields :
       {R"({"title": "${a}"})", R"({"labels": {"alertname": "${a}"}})",
        R"({"labels": {"alertname": {"from": "${a}", "regex": ".+"}}})",
        R"({"labels": {"alertname": {"from": "${b}${b}${b}${b}${a}", "regex": "security"}}})",
        R"({"labels_from": {"from": "${a}", "regex": ".+"}})"}) {
    json mapping{{"title", "Leak"}, {"key", "${id}"}};
    mapping.update(json::parse(fields));
    declare("probe", mapping);
    team.send_body(
        json{{"id", ++count}, {"a", filler + ",alertname:security"}, {"b", filler}}.dump(),
        "probe");
  }
  expect_only_private(count);
}

TEST_F(PrivateLimits, AValueThatIsHarmlessOnceCut) {
  make_private(R"({"user": {"not_regex": "[a-z]*"}})");
  team.send_body(json{{"title", "Leak"}, {"labels", {{"user", filler + "@a.test"}}}}.dump());
  expect_only_private(1);
}

TEST_F(PrivateLimits, TheLastOfManyRecipients) {
  make_private(R"({"to": "*security@*"})");
  declare("email", {{"title", "${subject}"}, {"labels", {{"to", "${to}"}}}});
  std::string mail = "Subject: Leak\nTo: ";
  for (const json& name : list_ending_with("security"))
    mail.append(name.get<std::string>()).append("@a.test, ");
  team.send_body(mail + "\n\n", "email");
  expect_only_private(1);
}

TEST_F(PrivateLimits, ALongUnreadableBody) {
  make_private(R"({"scope": "security"})");
  team.send_body("Leak\n" + std::string(1 << 20, 'x') + " scope=security", "alertmanager");
  EXPECT_THAT(public_alerts().dump(), AllOf(HasSubstr("Unreadable"), Not(HasSubstr("Leak"))));
}

TEST_F(PrivateLimits, AMappingThatMultipliesItsBody) {
  make_private(R"({"scope": "*security"})");
  std::string scope;
  for (int i = 0; i < 100; ++i) scope += "${a}";
  declare("probe", {{"title", "${title}"}, {"labels", {{"scope", scope}}}});
  const json body{{"title", "Leak"}, {"a", std::string(100'000, 'x') + "security"}};
  EXPECT_THAT(team.send_body(body.dump(), "probe").body, HasSubstr("repeats long values"));
  EXPECT_THAT(public_alerts().dump(), AllOf(HasSubstr("Unreadable"), Not(HasSubstr("Leak"))));
}

}  // namespace
}  // namespace tests::paging
