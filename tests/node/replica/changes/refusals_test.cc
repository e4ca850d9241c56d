// A setting that loses or exposes pages is refused when it is new. A stored one keeps working.
#include "slack/base/json/json_file.h"
#include "tests/node/replica/paging/unchecked_store.h"
#include "tests/node/replica/services/fake_imap.h"

namespace tests::paging {
namespace {

api::Answer apply_yaml(Pager& team, const std::string& text) {
  return team.call("POST", "//apply", slack::parse_edited_file(text).value());
}

// Returns the error, or "" if the file is stored.
std::string refusal_of_yaml(Pager& team, const std::string& text) {
  const api::Answer answer = apply_yaml(team, text);
  return answer.status == 200 ? "" : json::parse(answer.reply.body).at("error").get<std::string>();
}

TEST(RefusedSettings, AMistakeIsRefusedWithTheRightForm) {
  Shop team;
  const json before = team.read("//config?prefix=incident/");
  const std::string known = "not a configured severity; use SEV1, SEV2, SEV3, SEV4";
  const std::pair<std::string, std::string> cases[] = {
      {"services: {shop: {policy: checkout, routes: [{match: {env: 'prod, staging'}, "
       "policy: managers}]}}",
       "[prod, staging]"},
      {"alerts: {rules: [{match: {env: 'prod, staging'}, page: managers}]}", "[prod, staging]"},
      {"playbooks: {p: {match: {env: 'prod, staging'}, page: managers}}", "[prod, staging]"},
      {"services: {shop: {policy: checkout, urgent: [SEV2]}}", "write [SEV1, SEV2]"},
      {"services: {shop: {policy: checkout, urgent: [critical, warning]}}",
       "write [SEV1, SEV2, SEV3]"},
      {"services: {shop: {policy: checkout, urgent: [SEV9]}}", known},
      {"services: {shop: {policy: checkout, incident: critcal}}", known},
      {"alerts: {rules: [{severity: SEV9}]}", known},
      {"heartbeats: {backup: {every: 1d, severity: urgnet}}", known},
      {"sources: {ci: {title: '${a}', severity: {from: '${b}', map: {bad: SEV9}}}}", known},
      {"playbooks: {p: {severities: [SEV9], page: managers}}", known},
      {"playbooks: {p: {match: {severity: SEV9}, page: managers}}", known},
      {"reviews: {postmortem_severities: [SEV9]}", known}};
  for (const auto& [file, right_form] : cases) {
    EXPECT_THAT(refusal_of_yaml(team, file),
                AllOf(HasSubstr("$." + file.substr(0, file.find(':'))), HasSubstr(right_form)));
  }
  const json value{{"policy", "checkout"}, {"urgent", {"SEV2"}}};
  EXPECT_EQ(team.call("PUT", "//config/incident/services/shop", {{"value", value}}).status, 400);
  EXPECT_EQ(team.read("//config?prefix=incident/"), before);
}

TEST(RefusedSettings, AFileCanDeclareASeverityAndUseIt) {
  Shop team;
  EXPECT_EQ(refusal_of_yaml(team, R"(
settings: {severities: [{name: a, label: Outage}, {name: b, label: Minor}]}
services: {shop: {policy: checkout, urgent: [outage], incident: []}})"),
            "");
}

// The peers of these tests have no sockets, so only the fake receives their requests.
void use_public_ntfy(slack::AppSettings& app) {
  app.of<slack::oncall::PagingSettings>().providers["ntfy"].url = "https://ntfy.sh";
}

struct PublicNtfyShop : Shop {
  PublicNtfyShop()
      : Shop(R"({"people": {"U1": {"contacts": [{"ntfy": "ann-0123456789abcdef0123"}]},
                            "U2": {"contacts": [{"ntfy": "bob-0123456789abcdef0123"}]},
                            "U3": {"contacts": [{"ntfy": "cy-0123456789abcdef01234"}]}}})",
             use_public_ntfy) {}
};

TEST(RefusedSettings, AGuessableTopicIsRefusedOnlyOnThePublicServer) {
  const std::string file = "people: {dana: {contacts: [{ntfy: pager}]}}";
  const json own = json::parse(R"({"contacts": [{"ntfy": "pager"}]})");
  PublicNtfyShop team;
  EXPECT_THAT(refusal_of_yaml(team, file),
              AllOf(HasSubstr("$.people.dana.contacts"), HasSubstr("openssl rand"),
                    Not(HasSubstr("pager"))));
  const api::Answer chosen = team.call("PUT", "/people/U1/contacts", own);
  EXPECT_EQ(chosen.status, 400);
  EXPECT_THAT(chosen.reply.body, HasSubstr("20 characters"));
  EXPECT_EQ(team.call("PUT", "//config/incident/people/dana", {{"value", own}}).status, 400);
  EXPECT_EQ(team.doctor("guessable-topic"), "");

  Shop with_own_server;
  EXPECT_EQ(refusal_of_yaml(with_own_server, file), "");
  EXPECT_EQ(with_own_server.call("PUT", "/people/U1/contacts", own).status, 200);
  EXPECT_EQ(with_own_server.doctor("guessable-topic"), "");
}

TEST(RefusedSettings, ANewMailboxNeedsAChoiceOfSenders) {
  Shop team;
  team.imap = [](const Request&) { return slack::HttpResult{.status = 401, .error = "refused"}; };
  const auto set = [&](const json& form) { return team.call("PATCH", "/providers/mailbox", form); };
  json form{{"url", "imaps://mail.test"}, {"user", "alerts"}, {"password", "hunter2"}};
  const api::Answer refused = set(form);
  EXPECT_EQ(refused.status, 400);
  EXPECT_THAT(refused.reply.body, AllOf(HasSubstr("senders"), HasSubstr("anyone")));
  form["senders"] = "@example.com";
  EXPECT_EQ(set(form).status, 200);
  EXPECT_EQ(set({{"senders", ""}}).status, 400);
  EXPECT_EQ(set({{"senders", " Anyone"}}).status, 200);
  // A peer of release 0.6.0 reads that as it is stored.
  EXPECT_THAT(team.read("/providers").dump(), Not(HasSubstr("senders")));
}

constexpr const char* kValuesOfRelease06 = R"({
    "people/U1": {"contacts": [{"ntfy": "ann"}]},
    "alerts": {"rules": [{"match": {"env": "dev, test"}, "ignore": true}, {"severity": "SEV9"}]},
    "heartbeats/backup": {"every": "1d", "severity": "urgnet", "service": "shop"},
    "playbooks/p": {"severities": ["SEV9"], "tasks": ["a"]},
    "reviews": {"postmortem_severities": ["SEV9"]},
    "sources/ci": {"title": "${a}", "severity": "SEV9"},
    "services/db": {"policy": "checkout", "urgent": ["SEV9"]},
    "services/shop": {"policy": "checkout", "urgent": ["SEV2"],
        "routes": [{"match": {"env": "prod, staging"}, "notify": false}]}})";

json file_of_stored_values(const char* values) {
  json file;
  const json parsed = json::parse(values);
  for (const auto& [key, value] : parsed.items()) file[json::json_pointer('/' + key)] = value;
  return file;
}

TEST(RefusedSettings, ThatRelease06HasStoredStillPageAndCanBeAppliedAgain) {
  PublicNtfyShop team;
  store_unchecked(team, kValuesOfRelease06);
  const json plan = team.apply(file_of_stored_values(kValuesOfRelease06));
  EXPECT_THAT(plan.at("changes"), IsEmpty());
  EXPECT_THAT(plan.at("warnings").dump(),
              AllOf(HasSubstr("$.services.shop.routes[0].match.env"), HasSubstr("SEV1"),
                    HasSubstr("$.heartbeats.backup.severity")));
  EXPECT_THAT(team.doctor("guessable-topic"), HasSubstr("Ann"));
  EXPECT_THAT(team.doctor("unknown-severity"), HasSubstr("all of its alerts are urgent"));
  EXPECT_THAT(team.doctor("high-severity-is-quiet"), HasSubstr("does not list SEV1"));

  team.send_body(R"({"title": "Down", "severity": "error", "labels": {"env": "prod"}})");
  team.write("POST", "/alerts/generic", {{"title", "Slow"}, {"severity", "info"}},
             {team.token_for("probe", "db")});
  team.wait(5s);
  for (const char* title : {"Down", "Slow"}) {
    EXPECT_TRUE(std::ranges::any_of(team.requests, [&](const Request& one) {
      const json body = json::parse(one.call.body);
      return body.value("topic", "") == "ann" && body.at("priority") == 5 &&
             one.call.body.contains(title);
    })) << title;
  }
}

TEST(RefusedSettings, ThatAreStoredBlockNeitherOtherEditsNorARename) {
  PublicNtfyShop team;
  store_unchecked(team, kValuesOfRelease06);
  json file = file_of_stored_values(kValuesOfRelease06);
  json& routes = file["services"]["shop"]["routes"];
  routes.insert(routes.begin(), json::parse(R"({"match": {"env": "qa"}, "policy": "managers"})"));
  file["people"]["U1"]["contacts"].push_back({{"email", "ann@example.com"}});
  EXPECT_THAT(team.apply(file).at("changes"), SizeIs(2));
  team.write("PUT", "/people/U1/contacts",
             json::parse(R"({"contacts": [{"ntfy": "ann", "after": "1m"}]})"));
  team.apply(file);

  routes.push_back(routes.back());
  EXPECT_EQ(team.call("POST", "//apply", file).status, 400);
  EXPECT_EQ(refusal_of_yaml(team, "services: {store: {renamed_from: shop}}"), "");
}

TEST(RefusedSettings, AMailboxWithoutSendersStillPagesAndCanBeSetAgain) {
  MailShop team;
  EXPECT_THAT(team.read("/providers").dump(), Not(HasSubstr("senders")));
  team.write("PATCH", "/providers/mailbox",
             {{"url", "imaps://mail.test"}, {"user", "alerts"}, {"password", "hunter2"}});
  team.wait(5s);
  team.server.deliver("From: stranger@example.org\r\nSubject: On battery\r\n\r\n");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

std::string service_with_holidays(const std::string& holidays) {
  return "services: {shop: {policy: checkout, hours: {zone: UTC, from: '09:00', to: '17:00', "
         "holidays: " +
         holidays + "}}}";
}

TEST(Holidays, CanBeWrittenAsPublicListsHaveThem) {
  Shop team;
  for (const char* list :
       {"{2027-01-01: New Year, 2027-12-25: Christmas}", "[{2027-01-01: New Year}, 2027-12-25]",
        "[{date: 2027-01-01, name: New Year}, {date: 2027-12-25}]"}) {
    EXPECT_EQ(refusal_of_yaml(team, service_with_holidays(list)), "");
    EXPECT_EQ(team.read("//config/incident/services/shop")["value"]["hours"]["holidays"],
              json({"2027-01-01", "2027-12-25"}));
  }
  for (const char* list : {"{New Year: soon}", "5", "[{name: New Year}]"})
    EXPECT_THAT(refusal_of_yaml(team, service_with_holidays(list)), HasSubstr("2027-12-25"));
}

TEST(Holidays, ThatHaveAllPassedGetANote) {
  const std::string past = "{zone: UTC, from: '09:00', to: '17:00', holidays: [2025-12-25]}";
  for (const std::string& file :
       {service_with_holidays("[2025-01-01, 2025-12-25]"),
        "services: {shop: {policy: checkout, routes: [{policy: managers, hours: " + past + "}]}}",
        "maintenance: {nightly: {match: {env: dev}, hours: " + past + "}}"}) {
    Shop team;
    EXPECT_THAT(apply_yaml(team, file).reply.body, HasSubstr("2025-12-25, has passed")) << file;
    EXPECT_THAT(team.doctor("past-holidays"), HasSubstr("2025-12-25")) << file;
    EXPECT_EQ(team.warning("past-holidays"), "");
  }
  Shop team;
  EXPECT_THAT(apply_yaml(team, service_with_holidays("[2026-12-25, 2025-12-25]")).reply.body,
              Not(HasSubstr("has passed")));
  EXPECT_EQ(team.doctor("past-holidays"), "");
}

}  // namespace
}  // namespace tests::paging
