// What `muster bootstrap peer` keeps of a peer's settings, and what it says about the rest.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"

namespace tests {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kEditedComposeSettings = R"({
  "slack": {"signing_secret_env": "SLACK_SIGNING_SECRET", "bot_token_env": "SLACK_BOT_TOKEN"},
  "admin": {"listen": "[::]:8081", "public_url": "https://muster.test"},
  "peers": {"seeds": ["other.test:7100"]},
  "paging": {"ntfy": {"url": "https://ntfy.test", "token_env": "NTFY"}},
  "webhooks": [{"name": "all", "url": "https://hook.test", "secret_env": "HOOK"}],
  "oidc": {"url": "https://id.test", "client_id": "muster", "client_secret_env": "OIDC"},
  "retention_days": 2555})";

constexpr const char* kShippedComposeDefaults = R"({
  "admin": {"listen": "0.0.0.0:8081", "public_url": "http://127.0.0.1:8081"},
  "peers": {"seeds": ["muster-peers:7100"]}})";

// The peer begins with the settings of an edited compose.yaml of release 0.4.0. It never runs.
struct BootstrapSettings : testing::Test {
  BootstrapSettings() {
    checked_output({muster_binary(), "bootstrap", "init", "--cluster", "test", "--file",
                    path("keys"), "--operator-dir", path("operator")});
    prepare({"--settings", kEditedComposeSettings});
    before = config();
  }

  [[nodiscard]] std::string path(const char* name) const { return folder.path() / name; }
  [[nodiscard]] json config() const {
    return json::parse(node::read_text_file(path("peer/config.json")).value().text);
  }

  std::string prepare(std::vector<std::string> words, int code = 0) const {
    words.insert(words.begin(), {muster_binary(), "bootstrap", "peer", "--file", path("keys"),
                                 "--name", "muster-0", "--dir", path("peer")});
    Process process(words);
    EXPECT_EQ(process.finish(), code) << process.output();
    return process.output();
  }
  std::string start(const char* defaults = kShippedComposeDefaults) const {
    return prepare({"--defaults", defaults, "--settings-file", path("own"), "--settings", option});
  }
  std::string start_with_file(const std::string& text) const {
    node::replace_file(path("own"), text).value();
    return start();
  }

  TemporaryFolder folder;
  std::string option;
  json before;
};

TEST_F(BootstrapSettings, CompleteSettingsNameWhatTheyDrop) {
  const std::vector<std::string> words{"--settings", R"({"slack": {"enabled": false}})"};
  EXPECT_THAT(prepare(words),
              AllOf(HasSubstr("WARNING: dropped"), HasSubstr("paging.ntfy"), HasSubstr("webhooks"),
                    HasSubstr("oidc.url"), HasSubstr("admin.public_url"), HasSubstr("slack.bot")));
  EXPECT_FALSE(config().contains("paging"));
  EXPECT_THAT(prepare(words), Not(HasSubstr("WARNING")));
}

TEST_F(BootstrapSettings, AReplacedDeploymentFileLosesNothingAndWarnsUntilTheSettingsAreMoved) {
  for (int starts = 0; starts < 2; ++starts) {
    EXPECT_THAT(start(), AllOf(HasSubstr("WARNING: kept"), HasSubstr("paging.ntfy"),
                               HasSubstr("admin.public_url"), HasSubstr(path("own"))));
    EXPECT_EQ(config(), before);
  }
  EXPECT_THAT(start_with_file(kEditedComposeSettings), Not(HasSubstr("WARNING")));
  EXPECT_EQ(config(), before);
}

TEST_F(BootstrapSettings, AFileRemovesOnlyWhatItHasSetOrSetsToNull) {
  start_with_file("\xEF\xBB\xBFlog:\r\n  level: debug\r\n");
  EXPECT_EQ(config()["log"]["level"], "debug");
  EXPECT_THAT(start_with_file("{}"), HasSubstr("dropped from config.json: log.level\n"));
  EXPECT_EQ(config(), before);
  start_with_file("oidc: null\nwebhooks: null\npaging: {ntfy: null}");
  for (const char* key : {"oidc", "webhooks", "paging"}) before.erase(key);
  EXPECT_EQ(config(), before);
}

TEST_F(BootstrapSettings, AMissingOrEmptyFileRemovesNothing) {
  start_with_file(kEditedComposeSettings);
  option = "{}";
  EXPECT_THAT(start_with_file("\n"), HasSubstr("WARNING: kept"));
  std::filesystem::remove(path("own"));
  EXPECT_THAT(start(), HasSubstr("WARNING: kept"));
  EXPECT_EQ(config(), before);
  start_with_file("{}");
  EXPECT_FALSE(config().contains("paging"));
}

TEST_F(BootstrapSettings, TheOptionFollowsTheSameRulesAndTheFileOverridesIt) {
  option = R"({"drain_ms": 1, "reply_hold_ms": 1})";
  start_with_file("drain_ms: 2");
  EXPECT_EQ(config()["drain_ms"], 2);
  option = "";
  start();
  EXPECT_EQ(config()["reply_hold_ms"], 1);
  option = "{}";
  EXPECT_THAT(start(), HasSubstr("dropped from config.json: reply_hold_ms\n"));
}

TEST_F(BootstrapSettings, SlackIsRemovedOnlyOnRequestAndReturnsWithItsVariables) {
  start_with_file("slack: {enabled: false}");
  EXPECT_EQ(config()["slack"], (json{{"enabled", false}, {"listen", "0.0.0.0:8080"}}));
  start_with_file("{}");
  EXPECT_EQ(config()["slack"], (json{{"enabled", "auto"}, {"listen", "0.0.0.0:8080"}}));
  start(R"({"slack": {"app_token_env": "APP"}})");
  start();
  EXPECT_EQ(config()["slack"], (json{{"app_token_env", "APP"}, {"listen", "0.0.0.0:8080"}}));
}

TEST_F(BootstrapSettings, ANewValueReplacesAWholeProviderOrTheOtherFormOfASecret) {
  start_with_file("paging: {ntfy: {url: 'https://new.test'}}\noidc: {client_secret_file: secret}");
  EXPECT_EQ(config()["paging"]["ntfy"], (json{{"url", "https://new.test"}}));
  EXPECT_FALSE(config()["oidc"].contains("client_secret_env"));
  start(R"({"admin": {"public_url": "https://moved.test"}})");
  EXPECT_EQ(config()["admin"]["public_url"], "https://moved.test");
}

TEST_F(BootstrapSettings, AFileWithOnlyCommentsIsEmpty) {
  for (const char* text : {"# paging:\r\n\r\n  # ntfy: {}\n", "", "---\n# paging:\n"}) {
    start_with_file(text);
    EXPECT_THAT(start(), testing::Not(HasSubstr("NONE OF THEM WERE APPLIED"))) << text;
    EXPECT_EQ(config(), before);
  }
}

TEST_F(BootstrapSettings, ABadFileChangesNothing) {
  for (const char* text : {"{", "[]", "name: other", "slack: 1", "paging: {ntfy: 1}", "lgo: 1",
                           "retention_days: {a: 1}", "drain_ms: \xFF"}) {
    EXPECT_THAT(start_with_file(text), HasSubstr("NONE OF THEM WERE APPLIED")) << text;
    prepare({"--settings-file", path("own"), "--strict"}, 2);
  }
  start_with_file("{}");
  EXPECT_EQ(config(), before);
}

}  // namespace
}  // namespace tests
