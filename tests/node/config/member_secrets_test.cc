#include "node/config/member_secrets.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/config/config.h"
#include "node/os/text_file.h"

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
  config.s3.emplace();
  const std::string text = node::member_secrets_text(config);
  EXPECT_THAT(text, testing::StartsWith("\nxoxb-1\nxapp-1\n"));
  const node::MemberSecrets received = node::parse_member_secrets(text);
  EXPECT_TRUE(received.has_settings);
  EXPECT_EQ(received.client_secret, "client");
  EXPECT_EQ(received.slack_settings, nlohmann::json::parse(R"({
    "api_url": "https://slack.test/api/", "client_id": "1.2", "public_url": "https://muster.test",
    "workspaces": ["T1"]})"));
  EXPECT_THAT(received.not_copied, testing::ElementsAre("s3"));
}

TEST(MemberSecrets, TheFirstReleaseStillFindsItsBotToken) {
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

TEST(MemberSecrets, AnOlderSponsorSendsNoSettings) {
  const node::MemberSecrets older = node::parse_member_secrets("signing\nxoxb-1");
  EXPECT_EQ(older.signing_secret, "signing");
  EXPECT_EQ(older.bot_token, "xoxb-1");
  EXPECT_FALSE(older.has_settings);
}

}  // namespace
