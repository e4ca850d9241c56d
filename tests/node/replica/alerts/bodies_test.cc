// An alert says what its sender wrote, however the body is encoded or escaped.
#include <array>

#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::string titled_body(const std::string& title, const std::string& status = "firing") {
  return R"({"title": ")" + title + R"(", "status": ")" + status + R"("})";
}

// Returns the alert that the body concerns, or else the response.
json alert_from_body(Shop& team, const std::string& body, const std::string& source = "generic",
                     const std::string& type = "") {
  node::HttpRequest http = team.request("POST", "/alerts/" + source, {}, {team.token});
  http.body = body;
  http.content_type = type;
  json reply = json::parse(team.cluster.ask(0, http).body);
  team.wait(1s);
  if (!reply.contains("alert")) return reply;
  return team.read("/alerts/" + reply.at("alert").get<std::string>());
}

TEST(AlertBodies, AreInTheStatedCharsetOrUtf8AndShowOtherBytes) {
  Shop team;
  const std::string russian = "text/plain; Charset=\"Windows-1251\"";
  for (const auto& [body, type, title] : std::vector<std::array<std::string, 3>>{
           {titled_body("Caf\xE9 \x84gro\xDF\x93"), "text/plain; charset=latin1", "Café „groß“"},
           {titled_body("m\xFCnchen"), "", R"(m\xFCnchen)"},
           {titled_body("C:\\temp\\\xC4rger"), "", R"(C:\temp\\xC4rger)"},
           {titled_body("Диск, caf\xE9"), "application/json; charset=utf-8", R"(Диск, caf\xE9)"},
           {titled_body("\xC4\xE8\xF1\xEA"), russian, "Диск"},
           {"\xEF\xBB\xBF" + titled_body("Сеть"), russian, "Сеть"},
           {"title=%D1%E0%E9%F2", russian, "Сайт"},
           {"title=\xC1\xE0\xE7\xE0", russian, "База"},
           {"title=5+%80", "text/plain; charset=unknown", R"(5 \x80)"},
           {"payload=" + titled_body(R"(\u0054h%E9)"), "", R"(Th\xE9)"},
           {"No caf\xE9", "", R"(No caf\xE9 (unreadable alert))"}})
    EXPECT_EQ(alert_from_body(team, body, "generic", type)["title"], title);
  team.send_body(
      "{\"groupKey\": \"g\", \"alerts\": [{\"labels\": {\"alertname\": \"\xC9t\xE9\"}, "
      R"("startsAt": "2026-03-01T14:05:09Z"}]})",
      "alertmanager");
  EXPECT_EQ(team.listed(R"(\xC9t\xE9)")["state"], "firing");
}

TEST(AlertBodies, DifferentBytesAreDifferentAlerts) {
  Shop team;
  for (const char* title : {"\xC4\xE8\xF1\xEA", "\xD1\xE5\xF2\xFC", "a\x81", "a\x8D"})
    team.send_body(titled_body(title));
  EXPECT_EQ(team.attentions().size(), 4U);
}

TEST(AlertBodies, AnAlertWithOtherBytesPagesAndResolves) {
  Shop team;
  for (const auto& [failure, end, source] : std::vector<std::array<std::string, 3>>{
           {titled_body("Caf\xE9"), titled_body("Caf\xE9", "ok"), "generic"},
           {"title=a&key=%E9", "key=%E9&status=ok", "generic"},
           {"Subject: 5 \x80 due", "Subject: OK: 5 \x80 due", "email"}}) {
    const json alert = alert_from_body(team, failure, source);
    EXPECT_EQ(alert.at("attention"), "escalating") << failure;
    EXPECT_EQ(alert_from_body(team, failure, source)["id"], alert.at("id")) << failure;
    team.send_body(end, source);
    EXPECT_THAT(team.attentions(), IsEmpty()) << failure;
  }
}

TEST(AlertBodies, AnAlertWithOtherBytesIsPrivateIfAnyRuleIs) {
  Shop team(R"({"alerts": {"rules": [
      {"match": {"site": "zürich"}, "private": true, "lead": "U1"}]}})");
  std::string many = "title=Many&labels=site:z%FCrich";
  for (int i = 0; i < 150; ++i) many += "&labels=a" + std::to_string(i) + ":1";
  team.send_body(many);
  team.send_body("{\"title\": \"Text\", \"description\": \"z\xFCrich\"}");
  team.send_body("Subject: Mail\n\nz\xFCrich", "email");
  team.wait(10s);  // Slack limits the messages to one person.
  team.send_body('[' + titled_body("z\xFCrich") + ',' + titled_body("In a list") + ']');
  team.send_body(titled_body(R"(Typed \\xFC)"));
  team.wait(10s);
  const std::string start = R"("startsAt": "2026-03-01T14:05:09Z"})";
  team.send_body(R"({"groupKey": "g", "alerts": [{"labels": {"alertname": "In a group"}, )" +
                     start + ", {\"labels\": {\"site\": \"z\xFCrich\"}, " + start + "]}",
                 "alertmanager");
  team.send_body("Down in z\xFCrich");
  EXPECT_EQ(team.attentions().size(), 9U);
  const json listed = team.read("/alerts", {team.sign_in_from_slack("U3")});
  std::vector<std::string> titles;
  for (const json& alert : listed.at("alerts")) titles.push_back(alert.at("title"));
  EXPECT_THAT(titles, testing::UnorderedElementsAre("In a list", "In a group", R"(Typed \xFC)",
                                                    testing::StartsWith("Unreadable alert from")));
}

TEST(AlertBodies, ThatMayBeMisreadArePrivateIfAnyRuleIs) {
  Shop team(R"({"alerts": {"rules": [
      {"match": {"site": "zürich"}, "private": true, "lead": "U1"}]}})");
  const std::string latin = "application/json; charset=ISO-8859-1";
  std::string little_endian;
  std::string big_endian;
  for (const char one : std::string_view(R"({"title": "Wide"})")) {
    little_endian += {one, '\0'};
    big_endian += {'\0', one};
  }
  for (const auto& [body, source, type] : std::vector<std::array<std::string, 3>>{
           {R"({"title": "Body", "labels": {"site": "zürich"}})", "generic", latin},
           {"title=Form&labels=site:z%C3%BCrich", "generic", latin},
           {'[' + titled_body("zürich") + ',' + titled_body("In a list") + ']', "generic", latin},
           {"Subject: Mail\nContent-Type: text/plain; charset=iso-8859-1\n\nzürich", "email", ""},
           {little_endian, "generic", ""},
           {big_endian, "generic", "application/json; charset=utf-16"},
           {titled_body("Caf\xE9"), "generic", latin}}) {
    alert_from_body(team, body, source, type);
    team.wait(5s);
  }
  EXPECT_EQ(team.attentions().size(), 9U);
  const json listed = team.read("/alerts", {team.sign_in_from_slack("U3")});
  std::vector<std::string> titles;
  for (const json& alert : listed.at("alerts")) titles.push_back(alert.at("title"));
  EXPECT_THAT(titles, testing::UnorderedElementsAre("In a list", "Café",
                                                    "Muster refuses alerts from monitor",
                                                    testing::StartsWith("Unreadable alert from"),
                                                    testing::StartsWith("Unreadable alert from")));
}

TEST(AlertBodies, TheOutputOfAJobIsInItsStatedCharset) {
  Shop team(R"({"heartbeats": {"job": {"every": "1h"}}})");
  alert_from_body(team,
                  "\xE9"
                  "chec",
                  "heartbeats/job/fail", "text/plain; charset=windows-1252");
  team.wait(5s);
  const std::string id = team.read("/alerts").at("alerts").at(0).at("id");
  EXPECT_THAT(team.read("/alerts/" + id).dump(), testing::HasSubstr("échec"));
}

TEST(AlertBodies, OneInvalidEscapeMakesTheBackslashesOfItsStringLiteral) {
  Shop team;
  for (const char* title :
       {R"(C:\temp\new on D:\Data)", R"(\\nas\Share\reports)", R"(D:\Data\)", R"(C:\temp\)"})
    EXPECT_EQ(alert_from_body(team, titled_body(title))["title"], title);
  EXPECT_EQ(alert_from_body(team, R"({"key": "D:\Data", "title": "Caf\u00e9"})")["title"], "Café");
  EXPECT_EQ(alert_from_body(team, titled_body(R"(D:\Data {\"a\": 1})"))["title"],
            R"(D:\Data {"a": 1})");
}

TEST(AlertBodies, ADescriptionDoesNotChangeHowTheTitleIsRead) {
  Shop team;
  const std::string latin = "application/json; charset=ISO-8859-1";
  const std::string russian = "application/json; charset=windows-1251";
  for (const auto& [title, description, type] : std::vector<std::array<std::string, 3>>{
           {R"(Caf\u00e9)", R"(C:\temp\)", ""},
           {R"(C:\temp)", R"(C:\)", ""},
           {R"(Got {\"a\": \"b\"})", R"(C:\)", ""},
           {R"(C:\temp on D:\Data)", R"(D:\Data {\"a\": 1})", ""},
           {R"(C:\new\)", R"({\"a\": 1})", ""},
           {"Café", "Caf\xC3", ""},
           {"Th\xE9", R"(C:\temp\)", ""},
           {"gro\xDF\x93", "m\xFCnchen", latin},
           {"\xC4\xE8\xF1\xEA", "\x98", russian},
           {"Сеть", "\xBFол", ""}}) {
    const std::string named = R"("title": ")" + title + '"';
    const std::string described = R"("description": ")" + description + '"';
    for (const std::string& body : {crdt::concat("{", named, ", ", described, "}"),
                                    crdt::concat("{", described, ",", named, "}")}) {
      const std::string id = alert_from_body(team, body, "generic", type).at("id");
      alert_from_body(team, titled_body(title, "resolved"), "generic", type);
      EXPECT_EQ(team.read("/alerts/" + id)["state"], "resolved") << body;
    }
  }
  EXPECT_EQ(alert_from_body(team, titled_body("\x93Le CAF\xC9\x94"), "generic", latin)["title"],
            "“Le CAFÉ”");
}

TEST(AlertBodies, AFormCanRepeatAFieldAndHaveMany) {
  Shop team;
  std::string form = "title=Full&labels=env:prod&labels=team:db&title=Full";
  for (int i = 0; i < 100; ++i) form.append("&f").append(std::to_string(i)).append("=1");
  json alert = alert_from_body(team, form);
  EXPECT_EQ(alert["title"], "Full");
  EXPECT_EQ(alert["labels"]["env"], "prod");
  EXPECT_EQ(alert["labels"]["team"], "db");
  for (int i = 0; i < 50'000; ++i) form += "&a";
  EXPECT_THAT(team.post_alerts(form, 0, "generic").body, HasSubstr("more than 50000 fields"));
  EXPECT_THAT(team.send_body("payload={").body, HasSubstr("the form's payload: "));
}

TEST(AlertBodies, ColorsAndUnprintableCharactersAreRemoved) {
  Shop team;
  const std::string text =
      "\x1b[1;32mDisk\x1b(B\x1b[m \xC2\x9B"
      "full\xEF\xBF\xBF";
  team.send_body(json{{"title", text}, {"description", text}, {"labels", {{text, text}}}}.dump());
  team.send_body("Subject: " + text + "\n\n" + text, "email");
  json grouped = team.alert("", {{"alertname", text}});
  grouped["annotations"]["description"] = text;
  team.send_group({grouped});
  const json all = team.read("/alerts").at("alerts");
  ASSERT_EQ(all.size(), 3U);
  for (const json& alert : all) {
    EXPECT_EQ(alert.at("title"), "Disk full");
    const std::string details = team.read("/alerts/" + alert.value("id", "")).dump();
    for (const char* rest : {";32m", "\\u001b", "\xC2\x9B", "\xEF\xBF\xBF"})
      EXPECT_THAT(details, Not(HasSubstr(rest)));
  }
}

TEST(AlertBodies, AGreenRecoveryEndsARedFailure) {
  Shop team;
  team.send_body(titled_body(R"(\u001b[31mDisk)"));
  EXPECT_THAT(team.attentions(), SizeIs(1));
  team.send_body(titled_body(R"(\u001b[32mDisk)", "resolved"));
  EXPECT_THAT(team.attentions(), IsEmpty());
}

TEST(AlertBodies, PythonsNumbersAreRead) {
  Shop team;
  json alert =
      alert_from_body(team, R"({"title": "Bad "x": NaN", "labels": {"a": NaN, "b": -Infinity}})");
  EXPECT_EQ(alert["title"], R"(Bad "x": NaN)");
  EXPECT_EQ(alert["labels"]["b"], "-Infinity");
}

TEST(AlertBodies, APrivateRuleSeesTheLabelsBeyondTheLimits) {
  Shop team(
      R"({"alerts": {"rules": [{"match": {"scope": "*security"},
          "private": true, "lead": "U1"}]}})");
  json names{{"scope", "security"}};
  json values;
  for (int i = 0; i < 150; ++i) {
    names["a" + std::to_string(i)] = i;
    values["scope"].push_back(i);
  }
  values["scope"].push_back("security");
  const json long_value{{"scope", std::string(2000, 'a') + "security"}};
  std::string title;
  for (const json& labels : {names, values, long_value}) {
    title += 'a';
    const json body{{"title", title}, {"key", title}, {"labels", labels}};
    EXPECT_EQ(team.write("POST", "/alert-rules/test?source=generic", body)["alerts"][0]["private"],
              true);
    team.send_body(body.dump());
    EXPECT_LE(team.read("/alerts/" + team.listed(title).value("id", "")).at("labels").size(), 103U);
  }
  team.write("POST", "//v2/alerts", {{"message", "b"}, {"details", names}}, {team.token});
  team.wait(1s);
  EXPECT_EQ(team.attentions().size(), 4U);
  EXPECT_EQ(team.read("/alerts", {team.sign_in_from_slack("U3")})["alerts"].size(), 0U);
}

TEST(AlertBodies, APrivateRuleSeesAFieldThatLooksLikeACredential) {
  Shop team(R"({"alerts": {"rules": [
      {"match": {"host": "secrets-db:5432"}, "private": true, "lead": "U1"},
      {"match": {"secret_type": "aws"}, "private": true, "lead": "U1"}]}})");
  for (const auto& [name, value] : {std::pair{"host", "secrets-db:5432"}, {"secret_type", "aws"}}) {
    const json body{{"title", name}, {"state", "alerting"}, {name, value}, {"token", "hunter2"}};
    const node::HttpReply reply = team.send_body(body.dump(), "grafana-oncall");
    EXPECT_EQ(reply.status / 100, 2) << reply.body;
  }
  const json all = team.read("/alerts").at("alerts");
  for (const json& alert : all) {
    EXPECT_THAT(team.read("/alerts/" + alert.value("id", "")).dump(), Not(HasSubstr("hunter2")));
  }
  EXPECT_EQ(team.attentions().size(), 2U);
  EXPECT_EQ(team.read("/alerts", {team.sign_in_from_slack("U3")})["alerts"].size(), 0U);
}

TEST(AlertBodies, TheUnreadableItemsOfAListAreCounted) {
  Shop team;
  const std::string list = R"([{"name": "\u001b[31mOne"}, {"title": "a"}, {"name": "Two"}, 3])";
  EXPECT_THAT(team.send_body(list).body, HasSubstr("3 items could not be read"));
  json alert = alert_from_body(team, list);
  EXPECT_EQ(alert["title"], "One (unreadable alert)");
  EXPECT_THAT(alert.dump(), AllOf(HasSubstr("3 items"), HasSubstr("Two")));
  EXPECT_EQ(team.listed("a")["state"], "firing");
}

TEST(AlertBodies, ALongListLetsOtherKeysPassButNotItsOwn) {
  Shop team;
  team.split_off(0);
  const auto submit = [&](const json& body) {
    return team.cluster.submit(0, team.request("POST", "/alerts/generic", body, {team.token}));
  };
  json list(std::vector<json>(700, {{"key", "a"}, {"status", "ignore"}}));
  list.push_back({{"key", "last"}, {"title", "Last"}});
  list.push_back({{"name", "Odd"}});
  const auto large = submit(list);
  submit({{"key", "last"}, {"status", "resolved"}});
  const auto other = submit({{"title", "Other"}});
  while (team.cluster.reply(0, other) == nullptr) team.cluster.pass(1ms);
  EXPECT_EQ(team.cluster.reply(0, large), nullptr);
  team.wait(2s);
  EXPECT_EQ(team.listed("Last")["state"], "resolved");
  EXPECT_EQ(team.listed("Odd (unreadable alert)")["state"], "firing");
}

}  // namespace
}  // namespace tests::paging
