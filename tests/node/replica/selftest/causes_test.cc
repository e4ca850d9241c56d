// The self-test names the cause of each mistake in setting up Slack and the public address.
#include "slack/features.h"
#include "slack/workspace/outbound/scopes.h"
#include "tests/node/replica/selftest/tester.h"

namespace tests::paging {
namespace {

using testing::StartsWith;

bool is_slack_event(const std::string& body) { return body.starts_with('{'); }

TEST(SelftestCauses, EachMissingScope) {
  const app::OnePeer one_peer;
  Tester team;
  const std::set<std::string_view> all = slack::bot_scopes();
  for (const std::string_view scope : all) {
    if (slack::is_optional_scope(scope)) continue;
    slack::fake::ScopeSet others(all.begin(), all.end());
    others.erase(std::string(scope));
    team.slack.oauth().set_scopes("xoxb-configured", others);
    const json run = team.run_selftest(json::object());
    const std::string remedy = crdt::concat("Add the scope ", scope, " under OAuth");
    EXPECT_THAT(steps_in(run, "failed"), Contains(crdt::concat("scope ", scope)));
    for (const std::string& name : steps_in(run, "failed"))
      EXPECT_THAT(outcome_of(run, name), HasSubstr(remedy)) << name;
  }
}

TEST(SelftestCauses, WhatIsOptionalIsOnlySkipped) {
  Tester team;
  team.apply(json::parse(kWithUserGroup));
  team.wait(20s);
  team.slack.refuse("usergroups.list", "plan_upgrade_required");
  json run = team.run_selftest(json::object());
  EXPECT_THAT(steps_in(run, "failed"), IsEmpty());
  EXPECT_THAT(outcome_of(run, "usergroups.list"), HasSubstr("paid plan"));

  team.slack.refuse("usergroups.list", "");
  slack::fake::ScopeSet required;
  for (const std::string_view scope : slack::bot_scopes()) {
    if (!slack::is_optional_scope(scope)) required.emplace(scope);
  }
  team.slack.oauth().set_scopes("xoxb-configured", required);
  run = team.run_selftest(json::object());
  EXPECT_EQ(run.at("state"), "passed");
  for (const char* step : {"scope emoji:read", "emoji.list", "usergroups.list"})
    EXPECT_THAT(outcome_of(run, step), AllOf(StartsWith("skipped"), HasSubstr("optional scope")));
}

TEST(SelftestCauses, SettingsOfTheAppAndLimitsOfTheWorkspace) {
  Tester team;
  team.slack.refuse("views.publish", "not_enabled");
  team.slack.refuse("files.getUploadURLExternal", "storage_limit_reached");
  team.slack.refuse("chat.postEphemeral", "message_limit_exceeded");
  const json run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "views.publish"), HasSubstr("App Home"));
  EXPECT_THAT(outcome_of(run, "files.getUploadURLExternal"), HasSubstr("free plan"));
  EXPECT_THAT(outcome_of(run, "chat.postEphemeral"), HasSubstr("free plan"));
}

TEST(SelftestCauses, ARateLimitThatDoesNotEndIsNoOutage) {
  Tester team;
  team.rate_limited = "pins.add";
  team.retry_after = 1h;
  EXPECT_THAT(outcome_of(team.run_selftest(json::object()), "pins.add"),
              AllOf(HasSubstr("ratelimited"), Not(HasSubstr("firewall"))));
}

TEST(SelftestCauses, AWrongSigningSecretOnOnePeer) {
  Tester team;
  team.cluster.crash(2);
  team.cluster.config(2).signing_secret = "another secret";
  team.cluster.start(2);
  team.wait(10s);
  const json run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "requests"),
              AllOf(HasSubstr("the peer " + team.cluster.config(2).name),
                    HasSubstr("The signing secret is wrong")));
  EXPECT_THAT(steps_in(run, "failed"), ElementsAre("requests"));
}

TEST(SelftestCauses, AWrongRequestAddress) {
  Tester team;
  team.is_delivered = [](const std::string&) { return false; };
  json run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "requests"), HasSubstr("The request address is wrong"));
  EXPECT_THAT(steps_in(run, "failed"), ElementsAre("requests"));

  team.is_delivered = [](const std::string&) { return true; };
  team.alter = [](node::HttpRequest& http) { http.target = "/slack/event?token=a1b2c3"; };
  EXPECT_THAT(outcome_of(team.run_selftest(), "requests"),
              AllOf(HasSubstr("request to /slack/event has"), HasSubstr("must lead to")));
  team.alter = [](node::HttpRequest& http) { http.listener = node::Listener::kAdmin; };
  EXPECT_THAT(outcome_of(team.run_selftest(), "requests"), HasSubstr("the admin listener"));

  team.alter = [](node::HttpRequest&) {};
  team.is_delivered = [](const std::string& body) { return !body.starts_with("payload="); };
  run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "button"), HasSubstr("Interactivity & Shortcuts"));
  EXPECT_THAT(steps_in(run, "failed"), ElementsAre("button", "shortcut"));
}

TEST(SelftestCauses, EventsThatAreTurnedOff) {
  Tester team;
  team.is_delivered = std::not_fn(is_slack_event);
  json run = team.run_selftest();
  EXPECT_THAT(steps_in(run, "failed"), AllOf(SizeIs(8), testing::Each(StartsWith("event "))));
  EXPECT_THAT(outcome_of(run, "event pin_added"), HasSubstr("Events are turned off"));
  team.is_delivered = [](const std::string& body) { return !body.contains("pin_added"); };
  run = team.run_selftest();
  EXPECT_THAT(steps_in(run, "failed"), ElementsAre("event pin_added"));
  EXPECT_THAT(outcome_of(run, "event pin_added"),
              HasSubstr("Subscribe to the bot event pin_added"));
}

TEST(SelftestCauses, APublicAddressThatDoesNotReachMuster) {
  Tester team;
  const std::map<std::string, slack::HttpResult> answers{
      {"connection refused", {.error = "connection refused"}},
      {R"(HTTP 200: "Welcome to nginx")", {.status = 200, .body = "<h1>Welcome to nginx</h1>"}},
      {R"(HTTP 502: "Bad Gateway")", {.status = 502, .body = "Bad Gateway"}}};
  for (const auto& [reason, answer] : answers) {
    team.proxy = [result = answer](const Request&) { return result; };
    const json run = team.run_selftest();
    EXPECT_THAT(steps_in(run, "failed"), ElementsAre("alert address", "link address"));
    EXPECT_THAT(outcome_of(run, "alert address"),
                AllOf(HasSubstr("https://console.test does not reach this cluster: " + reason),
                      HasSubstr("admin.public_url")));
  }
}

TEST(SelftestCauses, AMistypedMemberId) {
  Tester team;
  EXPECT_THAT(outcome_of(team.run_selftest({{"user", "U0NOBODY"}}), "users.info"),
              HasSubstr("Check --user"));
}

TEST(SelftestCauses, SlacksOwnReason) {
  Tester team;
  team.slack.refuse("conversations.archive", "restricted_action");
  team.rate_limited = "pins.add";
  json run = team.run_selftest(json::object());
  EXPECT_THAT(
      outcome_of(run, "conversations.archive"),
      AllOf(HasSubstr("answered restricted_action"), HasSubstr("Archive #muster-selftest-")));
  EXPECT_THAT(outcome_of(run, "pins.add"), HasSubstr("Wait a minute"));
  team.slack.refuse("auth.test", "invalid_auth");
  run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "auth.test"),
              AllOf(HasSubstr("invalid_auth"), HasSubstr("bot_token")));
  EXPECT_THAT(outcome_of(run, "answer"), StartsWith("passed"));
}

TEST(SelftestCauses, APageThatIsRefusedOrNotAnswered) {
  Tester team;
  team.acknowledge = [] {};
  team.fault = [](const Request& one) -> std::optional<slack::HttpResult> {
    if (one.channel != "ntfy") return std::nullopt;
    return slack::HttpResult{.status = 403, .body = R"({"error": "forbidden topic"})"};
  };
  const json run = team.run_selftest();
  EXPECT_THAT(steps_in(run, "failed"), ElementsAre("page by ntfy", "answer"));
  EXPECT_THAT(outcome_of(run, "page by ntfy"), HasSubstr("forbidden topic"));
}

}  // namespace
}  // namespace tests::paging
