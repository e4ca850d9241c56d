#include "node/config/config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "node/os/entropy.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/sites/place.h"
#include "tests/node/config/fixture.h"

namespace {

using nlohmann::json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using tests::ConfigTest;
using tests::key_number;
using tests::public_hex;

TEST_F(ConfigTest, AppliesDefaultsAndResolvesPathsRelativeToTheFile) {
  const auto config = load();
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->replica.name, "a");
  EXPECT_EQ(config->replica.signing_secret, "shhh");
  EXPECT_EQ(config->replica.reply_hold_max, std::nullopt);
  EXPECT_EQ(config->replica.retention.keep, std::chrono::hours(24 * 365));
  EXPECT_EQ(config->replica.gossip.cluster, "demo");
  EXPECT_EQ(config->replica.gossip.identity, key_number(1));
  ASSERT_EQ(config->replica.gossip.peers.size(), 1U);
  EXPECT_EQ(config->replica.gossip.peers[0].address, "b:7100");
  EXPECT_EQ(config->data_dir, path("store"));
  EXPECT_EQ(config->log.level, node::Level::kInfo);
  EXPECT_EQ(config->map_bytes, std::uint64_t{64} << 30);
  EXPECT_THAT(config->warnings, IsEmpty());
}

TEST_F(ConfigTest, ReadsEverySetting) {
  config_json["reply_hold_ms"] = 0;
  config_json["drain_ms"] = 700;
  config_json["retention_days"] = 30;
  config_json["data_dir"] = "/var/lib/muster";
  config_json["limits"] = {{"body_bytes", 4096}, {"connections", 7}};
  config_json["log"] = {
      {"level", "debug"}, {"file", "log"}, {"rotate_bytes", 5000}, {"rotate_files", 2}};
  config_json["store"] = {{"map_bytes", 1 << 20}, {"disk_reserve_bytes", 0}};
  const auto config = load();
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->replica.reply_hold_max, std::chrono::milliseconds(0));
  EXPECT_EQ(config->drain.count(), 700);
  EXPECT_EQ(config->replica.retention.keep, std::chrono::hours(24 * 30));
  EXPECT_EQ(config->data_dir, "/var/lib/muster");
  EXPECT_EQ(config->body_bytes_max, 4096U);
  EXPECT_EQ(config->connections_max, 7U);
  EXPECT_EQ(config->log.level, node::Level::kDebug);
  EXPECT_EQ(config->log.file, path("log"));
  EXPECT_EQ(config->log.rotate_bytes, 5000U);
  EXPECT_EQ(config->log.rotate_files, 2U);
  EXPECT_EQ(config->map_bytes, 1U << 20);
  EXPECT_EQ(config->disk_reserve_bytes, 0U);
}

TEST_F(ConfigTest, ASiteHasANameAndAnAddressWithoutAPath) {
  EXPECT_THAT(refusal_of("/site/url", "https://oslo.test"), HasSubstr("site.name"));
  EXPECT_THAT(refusal_of("/site/name", "new york"), HasSubstr("without spaces"));
  config_json["site"]["name"] = " Oslo ";
  EXPECT_THAT(refusal_of("/site/url", "https://oslo.test/muster"), HasSubstr("not have a path"));
  EXPECT_THAT(refusal_of("/site/url", "ftp://oslo.test"), HasSubstr("site.url"));
  EXPECT_THAT(refusal_of("/site/url", "https://[fd00::3]"), HasSubstr("not an IPv6 address"));
  for (const char* url : {"oslo.test", "https://oslo.test/", " https://oslo.test/ui/ "}) {
    config_json["site"]["url"] = url;
    const auto config = load();
    ASSERT_TRUE(config) << config.error().message;
    EXPECT_EQ(config->replica.app.of<slack::sites::Place>().site, "oslo");
    EXPECT_EQ(config->replica.app.of<slack::sites::Place>().url, "https://oslo.test");
  }
}

TEST_F(ConfigTest, RefusesARetentionBelowTheMinimum) {
  for (const int days : {0, 1}) {
    EXPECT_THAT(refusal_of("/retention_days", days),
                HasSubstr("retention_days: expected a whole number from 2 to 36500; " +
                          std::to_string(days) + " is out of range"));
  }
  EXPECT_THAT(refusal_of("/retention_days", 36'501), HasSubstr("36501 is out of range"));
  EXPECT_THAT(refusal_of("/retention_days", "a year"),
              HasSubstr("expected a whole number from 2 to 36500"));
}

TEST_F(ConfigTest, RefusesUnknownKeysAndSuggestsTheNearest) {
  EXPECT_THAT(refusal_of("/slack/lisen", "x"),
              AllOf(HasSubstr("slack.lisen: unknown key"), HasSubstr("did you mean \"listen\"?")));
  EXPECT_THAT(refusal_of("/peers/list/0/publickey", "x"),
              AllOf(HasSubstr("peers.list[0].publickey"), HasSubstr("\"public_key\"")));
  EXPECT_THAT(refusal_of("/zzz", 1),
              AllOf(HasSubstr("zzz: unknown key"), HasSubstr("the keys are name, letter")));
}

TEST_F(ConfigTest, AnAddressThatWasCopiedFromTheConsoleLosesItsPath) {
  for (const auto& [typed, kept] : {std::pair{"https://m.test/ui/", "https://m.test"},
                                    {"https://m.test/ops/ui", "https://m.test/ops"},
                                    {"https://ui", "https://ui"}}) {
    config_json["admin"]["public_url"] = config_json["paging"]["public_url"] = typed;
    const slack::AppSettings app = load().value().replica.app;
    EXPECT_EQ(app.console_url, kept);
    EXPECT_EQ(app.of<slack::oncall::PagingSettings>().public_url, kept);
  }
}

TEST_F(ConfigTest, ReportsAMisspeltSectionInsteadOfItsMissingKeys) {
  config_json["slak"] = config_json["slack"];
  config_json.erase("slack");
  EXPECT_THAT(refusal(),
              AllOf(HasSubstr("slak: unknown key"), HasSubstr("did you mean \"slack\"?")));
}

TEST_F(ConfigTest, NamesTheKeyOfAWrongType) {
  EXPECT_THAT(refusal_of("/slack/listen", 8080), HasSubstr("slack.listen: expected a string"));
  EXPECT_THAT(refusal_of("/admin", "127.0.0.1:1"), HasSubstr("admin: expected an object"));
  EXPECT_THAT(refusal_of("/peers/list", json::object()), HasSubstr("peers.list: expected a list"));
  EXPECT_THAT(refusal_of("/peers/list/0", "b"), HasSubstr("peers.list[0]: expected an object"));
  EXPECT_THAT(refusal_of("/limits/body_bytes", -1),
              HasSubstr("limits.body_bytes: expected a whole number"));
  EXPECT_THAT(refusal_of("/limits/body_bytes", 1.5), HasSubstr("expected a whole number"));
  EXPECT_THAT(refusal_of("/limits/body_bytes", 1),
              AllOf(HasSubstr("limits.body_bytes: "), HasSubstr("; 1 is out of range")));
}

TEST_F(ConfigTest, RefusesOnePortForTwoListeners) {
  config_json["slack"]["listen"] = "0.0.0.0:8080";
  EXPECT_THAT(refusal_of("/admin/listen", "127.0.0.1:8080"),
              HasSubstr("admin.listen: slack.listen already uses this port"));
  config_json["admin"]["listen"] = "[::1]:8080";
  EXPECT_TRUE(load());  // Another address family.
  config_json["slack"]["listen"] = "127.0.0.2:8080";
  config_json["admin"]["listen"] = "127.0.0.1:8080";
  EXPECT_TRUE(load());
}

TEST_F(ConfigTest, RefusesUnusableValues) {
  EXPECT_THAT(refusal_of("/letter", "A"), HasSubstr("letter: expected one letter, a to z"));
  EXPECT_THAT(refusal_of("/letter", "ab"), HasSubstr("letter: expected one letter"));
  EXPECT_THAT(refusal_of("/name", "a b"), HasSubstr("name: expected up to 64 letters"));
  EXPECT_THAT(refusal_of("/name", ""), HasSubstr("name: must not be empty"));
  EXPECT_THAT(refusal_of("/slack/listen", "8080"),
              HasSubstr("slack.listen: \"8080\" is not host:port"));
  EXPECT_THAT(refusal_of("/peers/list/0/address", "b:70000"), HasSubstr("is not host:port"));
  EXPECT_THAT(refusal_of("/log/level", "loud"), HasSubstr("log.level: \"loud\" is not debug"));
  EXPECT_THAT(refusal_of("/peers/list/0/public_key", "abc"),
              HasSubstr("peers.list[0].public_key: "));
}

TEST_F(ConfigTest, RefusesItselfAndDuplicatesInThePeerList) {
  EXPECT_THAT(refusal_of("/peers/list/0/name", "a"), HasSubstr("this is the peer itself"));
  EXPECT_THAT(refusal_of("/peers/list/0/public_key", public_hex(1)),
              HasSubstr("b has this peer's own key"));
  json twin = config_json["peers"]["list"][0];
  twin["name"] = "c";
  EXPECT_THAT(refusal_of("/peers/list/1", twin), HasSubstr("b and c have the same key"));
  twin = config_json["peers"]["list"][0];
  twin["public_key"] = public_hex(3);
  EXPECT_THAT(refusal_of("/peers/list/1", twin), HasSubstr("two peers are named b"));
}

TEST_F(ConfigTest, RefusesMorePeersThanAClusterMayHave) {
  for (std::size_t i = 0; i < gossip::Config::kPeersMax; ++i) {
    config_json["peers"]["list"].push_back(
        {{"name", "p" + std::to_string(i)},
         {"address", "b:1"},
         {"public_key", std::string(59, 'a') + std::to_string(10'000 + i)}});
  }
  EXPECT_THAT(refusal(), HasSubstr("peers.list: at most 1024 peers"));
}

TEST_F(ConfigTest, NamesAnUnreadableSecret) {
  EXPECT_THAT(refusal_of("/slack/signing_secret_file", "nowhere"),
              AllOf(HasSubstr("slack.signing_secret_file: cannot read " + path("nowhere")),
                    HasSubstr("Slack shows the secret under \"Basic Information\"")));
  EXPECT_THAT(refusal_of("/identity_file", "nowhere"), HasSubstr("identity_file: cannot read"));
  EXPECT_THAT(refusal_of("/identity_file", "secret"),
              AllOf(HasSubstr("secret does not contain a valid key"), HasSubstr("muster setup")));
  write("secret", "\n");
  EXPECT_THAT(refusal(), HasSubstr("secret is empty"));
  write("secret", "xoxb-1234\n");
  EXPECT_THAT(refusal(), HasSubstr("secret contains a Slack token, not a secret; Slack shows"));
}

TEST_F(ConfigTest, SocketModeNeedsNoSigningSecret) {
  config_json["slack"].erase("signing_secret_file");
  EXPECT_THAT(refusal(), HasSubstr("app_token_file"));
  ::setenv("MUSTER_TEST_APP_TOKEN", " xapp-1-A1-abc\n", 1);
  config_json["slack"]["app_token_env"] = "MUSTER_TEST_APP_TOKEN";
  const auto config = load();
  ::unsetenv("MUSTER_TEST_APP_TOKEN");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->slack_api.app_token, "xapp-1-A1-abc");
  EXPECT_EQ(config->replica.signing_secret, "");
  EXPECT_THAT(refusal(), HasSubstr("MUSTER_TEST_APP_TOKEN is not set"));
}

TEST_F(ConfigTest, NamesTheWrongKindOfToken) {
  write("bot", "xoxb-hidden");
  write("app", "xapp-hidden");
  EXPECT_THAT(refusal_of("/slack/app_token_file", "bot"),
              AllOf(HasSubstr("slack.app_token_file"), HasSubstr("found a bot or user token"),
                    testing::Not(HasSubstr("hidden"))));
  EXPECT_THAT(refusal_of("/slack/bot_token_file", "app"),
              HasSubstr("belongs in slack.app_token_file"));
  EXPECT_THAT(refusal_of("/slack/app_token_file", "nowhere"), HasSubstr("App-Level Tokens"));
}

TEST_F(ConfigTest, TakesTheSigningSecretFromTheEnvironmentToo) {
  config_json["slack"]["signing_secret_env"] = "MUSTER_TEST_SECRET";
  EXPECT_THAT(refusal(), HasSubstr("cannot be combined with signing_secret_env"));
  config_json["slack"].erase("signing_secret_file");
  EXPECT_THAT(refusal(), HasSubstr("the variable MUSTER_TEST_SECRET is not set"));
  ::setenv("MUSTER_TEST_SECRET", "from outside", 1);
  const auto config = load();
  ::unsetenv("MUSTER_TEST_SECRET");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->replica.signing_secret, "from outside");
}

TEST_F(ConfigTest, TakesTheBotTokenFromAFileOrFromTheEnvironment) {
  write("token", "xoxb-1\n");
  config_json["slack"]["bot_token_file"] = "token";
  config_json["slack"]["api_url"] = "https://slack-gov.com/api/";
  const auto config = load();
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->slack_api.token, "xoxb-1");
  EXPECT_EQ(config->slack_api.url, "https://slack-gov.com/api/");
  EXPECT_TRUE(config->replica.slack_calls);

  config_json["slack"]["bot_token_env"] = "MUSTER_TEST_TOKEN";
  EXPECT_THAT(refusal(), HasSubstr("cannot be combined with bot_token_env"));
  config_json["slack"].erase("bot_token_file");
  ::setenv("MUSTER_TEST_TOKEN", "xoxb-2", 1);
  const auto from_outside = load();
  ::unsetenv("MUSTER_TEST_TOKEN");
  ASSERT_TRUE(from_outside) << from_outside.error().message;
  EXPECT_EQ(from_outside->slack_api.token, "xoxb-2");
}

TEST_F(ConfigTest, WithoutABotTokenDisablesSlackCallsAndExplainsWhy) {
  const auto unasked = load();
  ASSERT_TRUE(unasked);
  EXPECT_FALSE(unasked->replica.slack_calls);
  EXPECT_EQ(unasked->slack_api.missing_token_reason, "");
  config_json["slack"]["bot_token_file"] = "token";
  const auto missing = load();
  ASSERT_TRUE(missing) << missing.error().message;
  EXPECT_FALSE(missing->replica.slack_calls);
  EXPECT_EQ(missing->slack_api.missing_token_reason, path("token") + " is missing");
  write("token", "\n");
  EXPECT_EQ(load()->slack_api.missing_token_reason, path("token") + " is empty");
}

TEST_F(ConfigTest, RefusesAnInvalidTokenAndAnUnencryptedApiUrl) {
  write("token", "xoxb-1\nX: y");
  EXPECT_THAT(refusal_of("/slack/bot_token_file", "token"),
              AllOf(HasSubstr("slack.bot_token_file"), testing::Not(HasSubstr("xoxb-1\n"))));
  EXPECT_THAT(refusal_of("/slack/api_url", "http://slack.com/api/"),
              AllOf(HasSubstr("slack.api_url"), HasSubstr("https://")));
}

TEST_F(ConfigTest, WarnsOfSecretsThatEveryUserCanRead) {
  ::chmod(path("secret").c_str(), 0644);
  const auto config = load();
  ASSERT_TRUE(config);
  EXPECT_THAT(config->warnings,
              ElementsAre(AllOf(HasSubstr(path("secret")), HasSubstr("chmod 600"))));
}

TEST_F(ConfigTest, NeverQuotesASecret) {
  write("secret", "");
  write("identity.key", "SECRETSECRET");
  EXPECT_THAT(refusal(), testing::Not(HasSubstr("SECRETSECRET")));
}

TEST_F(ConfigTest, ReportsThePositionOfInvalidJson) {
  const std::string file = path("config.json");
  const auto refusal_of_text = [&](const std::string& text) {
    write("config.json", text);
    const auto loaded = node::load_config(file);
    return loaded ? "" : loaded.error().message;
  };
  EXPECT_THAT(refusal_of_text("{\n  \"name\": }"),
              AllOf(HasSubstr("invalid JSON"), HasSubstr("line 2")));
  EXPECT_THAT(refusal_of_text("{} // why not"), HasSubstr("invalid JSON"));
  EXPECT_THAT(refusal_of_text("[]"), HasSubstr("expected an object"));
  EXPECT_THAT(refusal_of_text(R"({"a": {"x": 1}, "b": {"x": 1, "x": 2}})"),
              HasSubstr("$.b.x: the key appears twice"));
  EXPECT_THAT(refusal_of_text(R"({"webhooks": [{}, {"url": 1, "url": 2}]})"),
              HasSubstr("$.webhooks[1].url: the key appears twice"));
  EXPECT_THAT(refusal_of_text(""), HasSubstr("the file is empty"));
  std::filesystem::remove(file);
  const auto missing = node::load_config(file);
  ASSERT_FALSE(missing);
  EXPECT_THAT(missing.error().message, AllOf(HasSubstr(file), HasSubstr("muster setup")));
}

TEST_F(ConfigTest, FindsTheStoreWithoutTheSecrets) {
  config_json["identity_file"] = "nowhere";
  write("config.json", config_json.dump());
  const auto found = node::read_store_location(path("config.json"));
  ASSERT_TRUE(found) << found.error().message;
  EXPECT_EQ(found->data_dir, path("store"));
}

TEST_F(ConfigTest, TheAdminListenerDefaultsToLoopback) {
  config_json.erase("admin");
  const auto config = load();
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->admin_listen, "127.0.0.1:8081");
}

TEST(NearestOf, PicksTheSmallestEditDistanceWithinALimit) {
  EXPECT_EQ(slack::nearest_of("lisen", {"level", "listen", "file"}), "listen");
  EXPECT_EQ(slack::nearest_of("Listen", {"listen"}), "listen");
  EXPECT_EQ(slack::nearest_of("zzz", {"listen", "file"}), "");
}

}  // namespace
