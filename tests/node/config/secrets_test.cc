// Every secret of the configuration, as people save it.
#include <gmock/gmock.h>

#include <cstdlib>
#include <map>

#include "node/config/local_access.h"
#include "tests/node/config/fixture.h"

namespace {

class ConfigSecrets : public tests::ConfigTest {
 protected:
  ConfigSecrets() {
    config_json.merge_patch(json::parse(R"({
      "slack": {"bot_token_file": "bot", "app_token_file": "app", "client_id": "1.2",
                "client_secret_file": "client", "public_url": "https://muster.test",
                "previous_signing_secret_file": "previous"},
      "peers": {"cluster_secret_file": "cluster"},
      "s3": {"access_key_id": "id", "secret_access_key_file": "s3"},
      "webhooks": [{"name": "w", "url": "https://hook.test", "secret_file": "hook"}]})"));
    for (const auto& [file, secret] : secrets) write(file, secret);
  }

  const std::map<std::string, std::string> secrets{
      {"secret", "signing"},
      {"previous", "older"},
      {"bot", "xoxb-1"},
      {"app", "xapp-1"},
      {"client", "client"},
      {"s3", "aws"},
      {"cluster", std::string(64, 'a')},
      {"hook", "whsec_" + std::string(32, 'A')},
      {"identity.key", gossip::exposed_hex(tests::key_number(1))}};
};

TEST_F(ConfigSecrets, PaddingIsRemovedFromAll) {
  const node::Config plain = load().value();
  for (const auto& [file, secret] : secrets) write(file, "\uFEFF \u00A0" + secret + "\u00A0\r\n\n");
  const node::Config padded = load().value();
  EXPECT_EQ(padded.replica.signing_secret, "signing");
  EXPECT_EQ(padded.replica.previous_signing_secret, "older");
  EXPECT_EQ(padded.replica.app.client_secret, "client");
  EXPECT_EQ(padded.slack_api.token, "xoxb-1");
  EXPECT_EQ(padded.slack_api.app_token, "xapp-1");
  EXPECT_EQ(padded.s3.value().keys.secret, "aws");
  EXPECT_EQ(padded.values, plain.values);
}

TEST_F(ConfigSecrets, QuotesAndAssignmentsAreRefusedWithTheFilesName) {
  for (const auto& [file, secret] : secrets) {
    write(file, '"' + secret + "\"\n");
    EXPECT_THAT(refusal(), testing::HasSubstr(path(file) + ": the secret is in quotes"));
    write(file, "MY_VALUE=" + secret);
    EXPECT_THAT(refusal(), testing::HasSubstr(path(file) + ": the secret is written as KEY="));
    write(file, secret);
  }
}

TEST_F(ConfigSecrets, AVariableIsTreatedLikeAFile) {
  config_json["slack"].erase("signing_secret_file");
  config_json["slack"]["signing_secret_env"] = "MUSTER_TEST_PADDED";
  ::setenv("MUSTER_TEST_PADDED", "signing\n", 1);
  EXPECT_EQ(load().value().replica.signing_secret, "signing");
  ::setenv("MUSTER_TEST_PADDED", "'signing'", 1);
  EXPECT_THAT(refusal(), testing::HasSubstr("slack.signing_secret_env: the variable "
                                            "MUSTER_TEST_PADDED: the secret is in quotes"));
  ::unsetenv("MUSTER_TEST_PADDED");
}

TEST_F(ConfigSecrets, AnAdminTokenMayBePaddedToo) {
  write("token", "\uFEFF\n muster-1\u00A0\r\n");
  EXPECT_EQ(node::read_token(path("token")).value(), "muster-1");
}

}  // namespace
