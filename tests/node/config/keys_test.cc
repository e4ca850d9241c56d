#include "node/config/keys.h"

#include <gmock/gmock.h>

#include <set>

#include "slack/workspace/persona/model/settings.h"
#include "tests/node/config/fixture.h"
#include "tests/support/manual.h"
#include "tests/support/places.h"

namespace {

class ConfigKeys : public tests::ConfigTest {
 protected:
  // Starts from a configuration in which every section and secret is in use.
  ConfigKeys() {
    write("cluster-secret", gossip::exposed_hex(tests::key_number(9)));
    write("bot-token", "xoxb-1");
    write("app-token", "xapp-1");
    write("client-secret", "client-1");
    write("s3-secret", "s3-1");
    config_json.merge_patch(json::parse(R"({
      "slack": {"bot_token_file": "bot-token", "app_token_file": "app-token",
                "previous_signing_secret_file": "previous", "client_id": "1.2",
                "client_secret_file": "client-secret", "public_url": "https://muster.test"},
      "peers": {"cluster_secret_file": "cluster-secret"},
      "s3": {"access_key_id": "id", "secret_access_key_file": "s3-secret"}})"));
    running = load().value();
  }

  node::ConfigUpdate update(const char* patch = "{}") {
    config_json.merge_patch(json::parse(patch));
    return node::plan_update(running, load().value());
  }

  node::Config running;
};

TEST_F(ConfigKeys, TheTableListsExactlyTheKeysThatTheLoaderReads) {
  std::multiset<std::string> read;
  for (const auto& [key, value] : running.values) read.insert(key);
  for (const auto& [key, value] : running.values) {
    if (const auto dot = key.rfind('.'); dot != std::string::npos) read.erase(key.substr(0, dot));
  }
  std::multiset<std::string> listed;
  for (const node::KeyInFile& key : node::config_keys()) listed.insert(key.path);
  EXPECT_EQ(listed, read);
}

TEST_F(ConfigKeys, TheManualListsExactlyTheKeysThatReload) {
  const std::string page =
      node::read_text_file(tests::source_dir() + "/docs/reference/configuration.md").value().text;
  const std::size_t begin = page.find("| Reloaded keys |");
  const std::string table = page.substr(begin, page.find("\n\n", begin) - begin);
  for (const node::KeyInFile& key : node::config_keys()) {
    std::string name = key.path.starts_with("metrics.") ? "metrics.NAME" : key.path;
    if (name.starts_with("paging.")) name = "paging";
    if (name.starts_with("s3.") && name != "s3.ca_file" && name != "s3.proxy") name = "s3";
    if (name.ends_with("_env")) name.replace(name.size() - 3, 3, "file");
    EXPECT_EQ(table.contains('`' + name + '`'), key.row.has(slack::setting::kReloads)) << name;
  }
}

TEST_F(ConfigKeys, TheManualListsExactlyTheKeysOfTheTable) {
  std::set<std::string> listed;
  for (const char* heading :
       {"## Keys", "### OAuth", "### Network", "### S3", "### Paging", "### The mailbox"}) {
    listed.merge(tests::names_in_manual("docs/reference/configuration.md", heading));
  }
  std::set<std::string> keys;
  for (const node::KeyInFile& key : node::config_keys()) {
    const bool sampled = key.path.starts_with("metrics.") && key.path != "metrics.csv";
    if (!key.path.ends_with("_env")) keys.insert(sampled ? "metrics.NAME" : key.path);
  }
  EXPECT_THAT(listed, testing::ContainerEq(keys));
}

TEST_F(ConfigKeys, TheManualListsExactlyTheKeysOfAWebhook) {
  std::set<std::string> keys;
  for (const node::KeyInFile& key : node::config_keys()) {
    if (key.path != "webhooks") continue;
    for (const slack::Setting& row : key.section.settings) keys.insert(row.keys_in_file().front());
  }
  EXPECT_EQ(tests::names_in_manual("docs/reference/configuration.md", "### Webhooks"), keys);
}

TEST_F(ConfigKeys, AdoptsEverySettingThatReloads) {
  write("secret", "new");
  write("previous", "\xEF\xBB\xBFshhh\r\n");
  write("bot-token", "xoxb-2");
  write("app-token", "xapp-2");
  write("client-secret", "client-2");
  const node::ConfigUpdate result = update(R"({
    "reply_hold_ms": 1, "drain_ms": 2, "slack": {"workspaces": ["T1"]},
    "limits": {"body_bytes": 5000, "connections": 3}, "store": {"disk_reserve_bytes": 4},
    "log": {"level": "debug", "file": "log", "rotate_bytes": 6000, "rotate_files": 7,
            "stdout": true},
    "personas": {"queue_size": 8, "dead_letter_size": 9, "sweep_seconds": 10},
    "metrics": {"csv": false, "datastore_size": false}, "spool": {"max_bytes": 2000000}})");
  const node::Config& config = result.config;
  EXPECT_THAT(result.restart_needed, testing::IsEmpty());
  EXPECT_EQ(config.values, load()->values);
  EXPECT_THAT(config.member_secrets(), testing::StartsWith("new\nxoxb-2\nxapp-2\n"));
  EXPECT_EQ(config.replica.previous_signing_secret, "shhh");
  EXPECT_EQ(config.replica.app.client_secret, "client-2");
  EXPECT_EQ(config.replica.reply_hold_max, std::chrono::milliseconds(1));
  EXPECT_EQ(config.drain.count(), 2);
  EXPECT_THAT(config.replica.app.workspaces, testing::ElementsAre("T1"));
  EXPECT_EQ(config.body_bytes_max, 5000U);
  EXPECT_EQ(config.connections_max, 3U);
  EXPECT_EQ(config.disk_reserve_bytes, 4U);
  EXPECT_EQ(config.log, (node::LogConfig{node::Level::kDebug, node::LogFormat::kText, path("log"),
                                         6000, 7, true}));
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().queue_size, 8U);
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().dead_letter_size, 9U);
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().sweep_every.count(), 10);
  EXPECT_FALSE(config.telemetry.csv);
  EXPECT_TRUE(config.telemetry.disabled[node::metric_index(slack::Metric::kDatastoreSize)]);
  EXPECT_EQ(config.telemetry.spool_bytes_max, 2'000'000U);
}

TEST_F(ConfigKeys, NamesTheKeysThatNeedARestartAndAdoptsTheOthers) {
  write("identity.key", gossip::exposed_hex(tests::key_number(3)));
  config_json["peers"]["list"][0]["address"] = "b:7101";
  const node::ConfigUpdate result = update(R"({"letter": "z", "drain_ms": 1})");
  EXPECT_THAT(result.adopted, testing::ElementsAre("drain_ms"));
  EXPECT_THAT(result.restart_needed, testing::ElementsAre("letter", "identity_file", "peers.list"));
  EXPECT_EQ(result.config.replica.suffix, 'a');
}

TEST_F(ConfigKeys, ADefaultThatIsWrittenOutOrPaddingAroundASecretIsNoChange) {
  write("secret", "  shhh\r\n");
  write("previous", "\n");
  const node::ConfigUpdate result =
      update(R"({"admin": null, "retention_days": 365, "log": {"level": "info"}})");
  EXPECT_THAT(result.adopted, testing::IsEmpty());
  EXPECT_THAT(result.restart_needed, testing::IsEmpty());
}

TEST_F(ConfigKeys, AnEmptiedFileRemovesItsSecretOnlyAtARestart) {
  write("bot-token", "");
  const node::ConfigUpdate result = update();
  EXPECT_THAT(result.restart_needed, testing::ElementsAre("slack.bot_token_file"));
  EXPECT_EQ(result.config.member_secrets(), running.member_secrets());
}

TEST_F(ConfigKeys, ASecretWaitsForTheRestartThatItsRecipientNeeds) {
  write("bot-token", "xoxb-2");
  write("client-secret", "client-2");
  const node::ConfigUpdate result =
      update(R"({"slack": {"api_url": "https://slack.test/api/", "client_id": "3.4"}})");
  EXPECT_THAT(result.adopted, testing::IsEmpty());
  EXPECT_EQ(result.config.slack_api.token, "xoxb-1");
  EXPECT_EQ(result.config.replica.app.client_secret, "client-1");
}

TEST_F(ConfigKeys, ASigningSecretIsOneLineOfUtf8) {
  write("previous", "new\nold\n");
  EXPECT_THAT(refusal(), testing::HasSubstr("previous must contain only the secret"));
  write("secret", std::string("n\0e\0w\0", 6));  // UTF-16 without a byte order mark.
  EXPECT_THAT(refusal(), testing::HasSubstr("secret must contain only the secret"));
}

TEST_F(ConfigKeys, APreviousSigningSecretNeedsACurrentOneAndIsNoToken) {
  write("previous", "xoxb-1");
  EXPECT_THAT(refusal(), testing::HasSubstr("previous contains a Slack token"));
  config_json["slack"].erase("signing_secret_file");
  EXPECT_THAT(refusal(), testing::HasSubstr("previous_signing_secret_file: has no effect"));
}

}  // namespace
