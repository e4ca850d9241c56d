#include "node/config/backup_settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "node/os/text_file.h"
#include "tests/support/process.h"

namespace {

using testing::HasSubstr;

struct BackupSettings : testing::Test {
  crdt::Result<node::S3Config> load(const node::AwsVariables& with) const {
    node::replace_file(path, config.dump()).value();
    return node::load_s3_access(path, with);
  }

  tests::TemporaryFolder folder;
  const std::string path = folder.path() / "config.json";
  nlohmann::json config = {{"name", "a"},
                           {"peers", {{"cluster", "prod"}}},
                           {"s3",
                            {{"endpoint", "https://config.test"},
                             {"bucket", "archive"},
                             {"access_key_id", "CONFIG"},
                             {"secret_access_key_file", "s3-secret"}}}};
  node::AwsVariables variables = {{"AWS_ACCESS_KEY_ID", "SHELL"},
                                  {"AWS_SECRET_ACCESS_KEY", "shell-secret"},
                                  {"AWS_SESSION_TOKEN", "token"},
                                  {"AWS_DEFAULT_REGION", "eu-west-1"},
                                  {"AWS_ENDPOINT_URL", "http://shell.test:9000/"}};
};

TEST_F(BackupSettings, TheConfigurationWinsAndNeedsNoOtherFile) {
  node::replace_file(folder.path() / "s3-secret", "config-secret\n").value();
  const node::S3Config s3 = load(variables).value();
  EXPECT_EQ(s3.keys, (node::AwsKeys{"CONFIG", "config-secret"}));
  EXPECT_EQ(s3.endpoint, "https://config.test");
  EXPECT_EQ(s3.backup.folder, "muster/backups/prod/");
  EXPECT_EQ(s3.backup.interval.count(), 0);
}

TEST_F(BackupSettings, VariablesReplaceOnlyTheKeysIfTheSecretIsMissing) {
  config["s3"].update({{"role_arn", "arn:writer"}, {"read_role_arn", "arn:reader"}});
  EXPECT_THAT(load({}).error().message, HasSubstr("AWS_SECRET_ACCESS_KEY"));
  const node::S3Config s3 = load(variables).value();
  EXPECT_EQ(s3.role.arn + s3.role.read_arn, "");
  EXPECT_EQ(s3.keys.id, "SHELL");
  EXPECT_EQ(s3.endpoint, "https://config.test");
}

TEST_F(BackupSettings, VariablesSufficeWithoutAnS3Section) {
  config.erase("s3");
  const node::S3Config s3 = load(variables).value();
  EXPECT_EQ(s3.keys, (node::AwsKeys{"SHELL", "shell-secret", "token"}));
  EXPECT_EQ(s3.endpoint, "http://shell.test:9000");
  EXPECT_EQ(s3.region, "eu-west-1");
  EXPECT_THAT(load({}).error().message, HasSubstr("no S3 credentials"));
  variables["AWS_ENDPOINT_URL_S3"] = "shell.test";
  EXPECT_THAT(load(variables).error().message, HasSubstr("invalid AWS_* variable: endpoint"));
}

TEST_F(BackupSettings, AScheduleNeedsABucketAndKeepsAtLeastOne) {
  config["s3"].update({{"backup_seconds", 60}, {"backup_keep", 0}});
  EXPECT_THAT(load(variables).error().message, HasSubstr("s3.backup_keep"));
  config["s3"].erase("backup_keep");
  EXPECT_EQ(load(variables).value().backup.interval.count(), 60);
  config["s3"].erase("bucket");
  EXPECT_THAT(load(variables).error().message, HasSubstr("has no effect without s3.bucket"));
}

}  // namespace
