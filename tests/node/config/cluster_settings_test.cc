#include "node/config/cluster_settings.h"

#include <gmock/gmock.h>

#include <map>
#include <set>

#include "node/admin/settings/form.h"
#include "node/admin/settings/own.h"
#include "node/config/keys.h"
#include "node/config/member_secrets.h"
#include "node/config/reloader.h"
#include "slack/domain/incident/settings/tracker.h"
#include "slack/features/webhooks/settings.h"
#include "tests/node/config/fixture.h"

namespace {

class ClusterSettings : public tests::ConfigTest {
 protected:
  ClusterSettings() {
    write("cluster-secret", gossip::exposed_hex(tests::key_number(9)));
    config_json["peers"]["cluster_secret_file"] = "cluster-secret";
    shared["webhooks.a"]["secret"] = "whsec_" + std::string(32, 'A');
  }

  node::Config whole() { return node::with_cluster_settings(load().value(), shared); }

  node::SettingForms shared = json::parse(R"({
    "slack": {"signing_secret": "shared", "bot_token": "xoxb-1", "app_token": "xapp-1",
              "client_id": "1.2", "client_secret": "c", "public_url": "https://muster.test"},
    "urls": {"console": "https://console.test", "links": "https://links.test"},
    "oidc": {"url": "https://login.test", "client_id": "a", "client_secret": "b"},
    "s3": {"endpoint": "https://s3.test", "access_key_id": "id", "secret_access_key": "key",
           "bucket": "archive", "backup_seconds": 60},
    "webhooks.a": {"url": "https://hook.test"}, "heartbeat": {"url": "https://ping.test"},
    "tracker": {"kind": "GitHub", "project": "ops/tasks", "token": "t"},
    "retention": {"days": 30}, "personas": {"queue_size": 5}})");
};

TEST_F(ClusterSettings, AllComeAndGoWithoutARestart) {
  config_json["slack"].erase("signing_secret_file");
  config_json.erase("admin");
  config_json["s3"]["proxy"] = "proxy.test:3128";
  const node::Config bare = load().value();
  EXPECT_TRUE(bare.lacks_slack_secret);
  const node::ConfigUpdate added = node::plan_update(bare, whole());
  EXPECT_THAT(added.restart_needed, testing::IsEmpty());
  EXPECT_THAT(added.config.replica.app.of<node::OwnSettings>().unusable, testing::IsEmpty());
  EXPECT_EQ(added.config.replica.signing_secret, "shared");
  EXPECT_TRUE(added.config.replica.slack_calls && added.config.replica.app.oauth());
  EXPECT_EQ(added.config.replica.app.console_url, "https://console.test");
  EXPECT_EQ(added.config.s3.value().keys.secret, "key");
  EXPECT_EQ(added.config.s3.value().proxy.address, "proxy.test:3128");
  EXPECT_EQ(added.config.replica.retention.keep, std::chrono::hours(24 * 30));
  EXPECT_EQ(added.config.replica.app.of<slack::incident::TrackerSettings>().url,
            "https://api.github.com");
  const node::ConfigUpdate removed = node::plan_update(added.config, bare);
  EXPECT_THAT(removed.restart_needed, testing::IsEmpty());
  EXPECT_FALSE(removed.config.replica.slack_calls || removed.config.s3);
}

TEST_F(ClusterSettings, ATrackerWithAMistakeIsNotUsed) {
  const json valid = shared["tracker"];
  for (const auto& [change, reason] : std::vector<std::pair<json, std::string>>{
           {{{"kind", "trello"}}, "expected one of gitea, github, gitlab, jira, linear"},
           {{{"kind", "gitea"}}, "the address of your Gitea"},
           {{{"project", "ops/tasks?state=all"}}, "as owner/name"},
           {{{"project", "../user"}}, "as owner/name"},
           {{{"url", "http://tracker.test"}}, "must use https"},
           {{{"token", "a\r\nHost: b"}}, "token"},
           {{{"kind", "jira"}, {"url", "https://tracker.test"}, {"project", "OPS"}}, "e-mail"}}) {
    shared["tracker"] = valid;
    shared["tracker"].update(change);
    slack::AppSettings app = whole().replica.app;
    EXPECT_THAT(app.of<node::OwnSettings>().unusable["tracker"], testing::HasSubstr(reason));
    EXPECT_EQ(app.of<slack::incident::TrackerSettings>().title, "");
  }
}

TEST_F(ClusterSettings, ATrackerTakesAKeyInAnyCaseAndFurtherOutcomes) {
  shared["tracker"].update({{"kind", "jira"},
                            {"url", "https://tracker.test"},
                            {"project", "ops"},
                            {"user", "bot@example.com"},
                            {"canceled_as", "Parked,  Not ours ,"}});
  slack::AppSettings app = whole().replica.app;
  const auto& settings = app.of<slack::incident::TrackerSettings>();
  EXPECT_EQ(settings.project, "OPS");
  EXPECT_THAT(settings.canceled_as, testing::ElementsAre("Parked", "Not ours"));
}

TEST_F(ClusterSettings, EveryKeyBelongsToTheMachineOrIsSharedAndReloads) {
  std::set<std::string> places{"/webhooks"};
  for (const slack::ConfigSection& section : node::setting_sections()) {
    for (const slack::Setting& row : section.settings)
      places.insert(node::place_of_setting({}, section, row));
  }
  for (const node::KeyInFile& key : node::config_keys()) {
    std::string place = '/' + key.path;
    if (key.row.type == slack::Setting::Type::kSecret) place.resize(place.rfind('_'));
    std::ranges::replace(place, '.', '/');
    if (places.contains(place)) {
      EXPECT_TRUE(key.row.has(slack::setting::kReloads)) << key.path;
      continue;
    }
    EXPECT_FALSE(key.row.has(slack::setting::kShared)) << key.path;
    EXPECT_THAT(key.path,
                testing::MatchesRegex(
                    "name|letter|data_dir|identity_file|reply_hold_ms|drain_ms|"
                    "(peers|site|network|limits|log|metrics|spool|store)\\..*|.*\\.(listen|proxy)|"
                    "slack.api_url|s3.(ca_file|instance_profile|metadata_endpoint)|"
                    "personas.allow_private_addresses"));
  }
}

// Peers of every release must agree on the parts of a section, and on what is a secret.
TEST_F(ClusterSettings, TheStoredFormsKeepTheirKeys) {
  std::vector<slack::ConfigSection> sections = node::setting_sections();
  sections.push_back(node::find_setting_section("webhooks.a").value());
  std::map<std::string, std::string> keys;  // "*" marks a secret, and "+" a part of its own.
  for (const slack::ConfigSection& section : sections) {
    std::string& text = keys[section.name];
    for (const slack::Setting& row : section.settings) {
      text.append(text.empty() ? "" : " ").append(row.name).append(row.is_secret() ? "*" : "");
      text.append(row.has(slack::setting::kSharedAlone) ? "+" : "");
    }
  }
  const std::map<std::string, std::string> stored{
      {"slack",
       "enabled+ signing_secret*+ previous_signing_secret*+ bot_token*+ app_token*+ client_id "
       "client_secret* public_url workspaces+"},
      {"urls", "console+ links+"},
      {"oidc", "url allow_http client_id client_secret* user_claim email_claim trust_email"},
      {"s3",
       "endpoint region path_style allow_http access_key_id secret_access_key* role_arn "
       "read_role_arn external_id role_seconds sts_endpoint bucket+ prefix+ export_seconds+ "
       "export_logs+ backup_seconds+ backup_keep+"},
      {"retention", "days"},
      {"heartbeat", "url allow_http every_seconds+"},
      {"tracker", "kind url allow_http project user issue_type canceled_as token*"},
      {"personas", "queue_size+ dead_letter_size+ sweep_seconds+"},
      {"webhooks.a", "url allow_http secret* previous_secret* include_private events+"},
      {"ntfy", "url allow_http token*"},
      {"pushover", "url allow_http token*"},
      {"telegram", "url allow_http token*"},
      {"webhook", "url allow_http secret*"},
      {"pagerduty", "url allow_http services*"},
      {"email", "url from user tls password*"},
      {"twilio",
       "url allow_http account_sid from auth_token* api_key_sid api_key_secret* "
       "messaging_service_sid sms_from max_texts max_calls"},
      {"sms_gateway",
       "url allow_http method body header user secret* success max_length max_texts"},
      {"mailbox",
       "url user password* folder done_folder every service senders tls token_url client_id "
       "scope client_secret* refresh_token*"}};
  // A later key may follow them.
  for (const auto& [name, text] : stored)
    EXPECT_THAT(keys[name] + ' ', testing::StartsWith(text + ' '));
}

TEST_F(ClusterSettings, AnAbsentPathStyleIsComparedAsTheLoaderReadsIt) {
  const slack::ConfigSection section = node::find_setting_section("s3").value();
  for (const char* endpoint : {"", "https://S3.eu-west-1.amazonaws.com/", "https://s3.test"}) {
    json& absent = shared["s3"];
    absent["endpoint"] = endpoint;
    if (absent["endpoint"] == "") absent.erase("endpoint");
    for (const bool path_style : {false, true}) {
      json given = absent;
      given["path_style"] = path_style;
      EXPECT_EQ(node::overridden_keys(section, given, absent).empty(),
                whole().s3.value().path_style == path_style)
          << given;
    }
  }
}

TEST_F(ClusterSettings, TheFileComesFirstAndItsSecretsGoToNoOtherServer) {
  write("hook", "whsec_" + std::string(32, 'B'));
  config_json.merge_patch(json::parse(R"({"slack": {"bot_token_file": "absent"},
    "s3": {"access_key_id": "own", "secret_access_key_file": "secret"},
    "webhooks": [{"name": "b", "url": "https://own.test", "secret_file": "hook"}]})"));
  shared["slack"]["api_url"] = "https://other.test/";
  shared["personas"]["allow_private_addresses"] = true;
  const node::Config config = whole();
  EXPECT_EQ(config.replica.signing_secret, "shhh");
  EXPECT_EQ(config.slack_api.token, "xoxb-1");
  EXPECT_EQ(config.slack_api.url, node::SlackApiConfig().url);
  EXPECT_EQ(config.values.at("personas.allow_private_addresses"), "false\n");
  EXPECT_THAT(config.s3.value().endpoint, testing::EndsWith("amazonaws.com"));
  EXPECT_EQ(config.replica.app.of<slack::WebhookEndpoints>().size(), 2U);

  const node::MemberSecrets copied = node::parse_member_secrets(config.member_secrets());
  EXPECT_EQ(copied.signing_secret + copied.bot_token + copied.console_url, "");
  EXPECT_EQ(copied.sections.size(), 1U);
  EXPECT_EQ(copied.sections.at("webhooks").size(), 1U);
  EXPECT_THAT(copied.not_copied, testing::IsEmpty());
}

TEST_F(ClusterSettings, AContainerWithoutSlacksCredentialsUsesThoseOfTheCluster) {
  config_json["slack"].erase("signing_secret_file");
  config_json["slack"]["enabled"] = "auto";
  const node::Config bare = load().value();
  EXPECT_FALSE(bare.replica.app.has_slack || bare.lacks_slack_secret);
  const node::Config config = node::plan_update(bare, whole()).config;
  EXPECT_TRUE(config.replica.app.has_slack);
  EXPECT_EQ(config.replica.signing_secret, "shared");
  EXPECT_FALSE(node::forms_in_file(config.replica).contains("slack"));
  EXPECT_FALSE(
      node::parse_member_secrets(config.member_secrets()).slack_settings.contains("enabled"));
  EXPECT_FALSE(node::plan_update(config, bare).config.replica.app.has_slack);
}

TEST_F(ClusterSettings, AFileWithACredentialUsesSlackAlthoughTheClusterDoesNot) {
  shared["slack"] = {{"enabled", false}};
  const node::Config config = whole();
  EXPECT_TRUE(config.replica.app.has_slack);
  EXPECT_THAT(config.replica.app.of<node::OwnSettings>().unusable, testing::IsEmpty());
}

TEST_F(ClusterSettings, AnUnusableSectionIsLeftOutAndReported) {
  shared["oidc"].erase("client_id");
  config_json["s3"]["ca_file"] = "absent.pem";
  const node::Config config = whole();
  EXPECT_EQ(config.slack_api.token, "xoxb-1");
  EXPECT_FALSE(config.s3);
  const slack::Findings findings = node::review_own_settings(config.replica);
  ASSERT_EQ(findings.size(), 2U);
  EXPECT_THAT(findings[0].message, testing::HasSubstr("oidc.client_id: is missing"));
  EXPECT_THAT(findings[1].message, testing::HasSubstr("absent.pem"));
}

TEST_F(ClusterSettings, ApplyWhileTheFileIsInvalid) {
  config_json["log"]["file"] = "log";
  const node::Config config = load().value();
  const auto log = node::Log::open(config.log).value();
  node::ConfigReloader reloader(config, *log,
                                [](const node::Config&) { return crdt::Result<void>(); });
  write("config.json", "{");
  write("secret", "");
  for (int i = 0; i < 2; ++i) reloader.poll();
  reloader.share(shared, {});
  EXPECT_NE(reloader.status().error, "");
  EXPECT_EQ(reloader.running().slack_api.token, "xoxb-1");
  EXPECT_EQ(reloader.running().replica.signing_secret, "shhh");
}

}  // namespace
