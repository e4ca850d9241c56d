#include "node/config/member_secrets.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/roster/join.h"
#include "node/config/config.h"
#include "node/os/text_file.h"
#include "tests/node/config/fixture.h"

namespace {

TEST(MemberSecrets, AJoinerReceivesTheSlackSettings) {
  node::Config config;
  config.slack_api.url = "https://slack.test/api/";
  config.slack_api.token = "xoxb-1";
  config.slack_api.app_token = "xapp-1";
  config.replica.app.client_id = "1.2";
  config.replica.app.client_secret = "client";
  config.replica.app.public_url = "https://muster.test";
  config.replica.app.workspaces = {"T1"};
  const std::string text = node::member_secrets_text(config);
  EXPECT_THAT(text, testing::StartsWith("\nxoxb-1\nxapp-1\n"));
  const node::MemberSecrets received = node::parse_member_secrets(text);
  EXPECT_EQ(received.client_secret, "client");
  EXPECT_EQ(received.slack_settings, nlohmann::json::parse(R"({
    "api_url": "https://slack.test/api/", "client_id": "1.2", "public_url": "https://muster.test",
    "workspaces": ["T1"]})"));
  EXPECT_THAT(received.not_copied, testing::IsEmpty());
}

TEST(MemberSecrets, TooManyWorkspacesAreNamedInsteadOfCopied) {
  node::Config config;
  config.replica.signing_secret = "signing";
  config.slack_api.token = "xoxb-1";
  config.slack_api.proxy = {"proxy.test:3128"};
  for (int i = 0; i <= 200; ++i) config.replica.app.workspaces.insert("T" + std::to_string(i));
  const std::string text = node::member_secrets_text(config);
  EXPECT_EQ(node::without_padding(text), "signing\nxoxb-1");
  const node::MemberSecrets received = node::parse_member_secrets(text);
  EXPECT_EQ(received.slack_settings.dump(), R"({"proxy":"proxy.test:3128"})");
  EXPECT_THAT(received.not_copied, testing::ElementsAre("slack.workspaces"));
}

class JoiningCopy : public tests::ConfigTest {
 protected:
  JoiningCopy() {
    write("hook", hook_secret);
    config_json.merge_patch(json::parse(R"({
      "network": {"proxy": "proxy.test:3128", "proxy_user": "u", "proxy_password_file": "secret"},
      "paging": {"public_url": "https://links.test",
                 "ntfy": {"url": "https://ntfy.test", "token_file": "secret"},
                 "pagerduty": {"url": "https://duty.test",
                               "services": [{"name": "shop", "routing_key_file": "secret"}]}},
      "oidc": {"url": "https://id.test", "client_id": "a", "client_secret_file": "secret"},
      "tracker": {"kind": "gitea", "url": "https://git.test", "project": "a/b",
                  "token_file": "secret"},
      "heartbeat": {"url": "https://ping.test"}, "retention_days": 30,
      "s3": {"endpoint": "https://s3.test", "access_key_id": "id", "proxy": "s3.test:3128",
             "secret_access_key_file": "secret"},
      "personas": {"queue_size": 5, "allow_private_addresses": true}, "drain_ms": 1})"));
    config_json["webhooks"].push_back(
        {{"name", "a"}, {"url", "https://a.test"}, {"secret_file", "hook"}});
  }

  const std::string hook_secret = "whsec_" + std::string(32, 'A');
};

TEST_F(JoiningCopy, HasEverySectionWithItsSecretsButNoKeyOfTheMachine) {
  json expected = config_json.flatten();
  for (const auto& item : expected.items()) {
    if (item.key().ends_with("_file")) item.value() = item.value() == "hook" ? hook_secret : "shhh";
  }
  expected = expected.unflatten();
  for (const char* key :
       {"name", "letter", "data_dir", "identity_file", "slack", "admin", "peers", "drain_ms"})
    expected.erase(key);
  expected["personas"].erase("allow_private_addresses");
  const node::MemberSecrets received = node::parse_member_secrets(load().value().member_secrets());
  EXPECT_EQ(received.sections, expected);
  EXPECT_THAT(received.not_copied, testing::IsEmpty());
}

TEST_F(JoiningCopy, NamesWebhooksThatAreTooLargeToSend) {
  config_json["webhooks"][0]["url"] =
      "https://a.test/" + std::string(gossip::kJoinSecretsBytesMax / 8, 'a');
  const node::MemberSecrets received = node::parse_member_secrets(load().value().member_secrets());
  EXPECT_THAT(received.not_copied, testing::ElementsAre("webhooks"));
  EXPECT_TRUE(received.sections.contains("s3"));
}

}  // namespace
