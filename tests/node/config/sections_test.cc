// The settings for OAuth, personas, metrics and S3.
#include <gmock/gmock.h>

#include "slack/workspace/persona/model/settings.h"
#include "tests/node/config/fixture.h"

namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class ConfigSections : public tests::ConfigTest {
 protected:
  ConfigSections() {
    write("padded", "\xEF\xBB\xBF  hush \r\n\r\n");
    write("cluster-secret", "\xEF\xBB\xBF" + std::string(64, 'A') + "\r\n");
    config_json["peers"]["cluster_secret_file"] = "cluster-secret";
    config_json["slack"].update({{"client_id", " 12.34 "},
                                 {"client_secret_file", "padded"},
                                 {"public_url", "HTTPS://Muster.Example.com:443/App/"}});
    config_json["s3"] = {
        {"bucket", "archive"}, {"access_key_id", "ID"}, {"secret_access_key_file", "padded"}};
  }
};

TEST_F(ConfigSections, OAuthNeedsNeitherABotTokenNorARoster) {
  config_json["slack"]["bot_token_file"] = "absent";
  EXPECT_TRUE(load().value().admits_no_workspace());
  config_json["slack"]["workspaces"] = {" t01ab ", "E1", "*"};
  const node::Config config = load().value();
  const slack::AppSettings& app = config.replica.app;
  EXPECT_EQ(app.client_id, "12.34");
  EXPECT_EQ(app.client_secret, "hush");
  EXPECT_EQ(app.public_url, "https://muster.example.com/App");
  EXPECT_EQ(app.authorize_url, "https://slack.com/oauth/v2/authorize");
  EXPECT_THAT(app.workspaces, ElementsAre("*", "E1", "T01AB"));
  EXPECT_TRUE(config.replica.slack_calls);
  EXPECT_TRUE(config.replica.gossip.cluster_secret);
  EXPECT_EQ(config.slack_api.missing_token_reason, "");
  EXPECT_FALSE(config.admits_no_workspace());
}

TEST_F(ConfigSections, TheAuthorizeUrlFollowsTheApiUrl) {
  config_json["slack"]["api_url"] = "http://127.0.0.1:9/api/slack/api";
  EXPECT_EQ(load().value().replica.app.authorize_url,
            "http://127.0.0.1:9/api/slack/oauth/v2/authorize");
  config_json["slack"]["api_url"] = "https://api/";
  EXPECT_EQ(load().value().replica.app.authorize_url, "https://api/oauth/v2/authorize");
}

TEST_F(ConfigSections, ThePublicUrlMayUseHttpOnLoopback) {
  for (const char* url : {"http://localhost:8080", "http://127.0.0.2", "http://[::1]:8080"}) {
    config_json["slack"]["public_url"] = url;
    EXPECT_EQ(load().value().replica.app.public_url, url);
  }
}

TEST_F(ConfigSections, S3DefaultsToAws) {
  config_json["s3"]["region"] = "EU-West-1";
  const node::Config config = load().value();
  EXPECT_EQ(config.s3->endpoint, "https://s3.eu-west-1.amazonaws.com");
  EXPECT_EQ(config.s3->role.sts_endpoint, "https://sts.eu-west-1.amazonaws.com");
  EXPECT_FALSE(config.s3->path_style);
  EXPECT_EQ(config.s3->keys, (node::AwsKeys{"ID", "hush"}));
  EXPECT_EQ(config.telemetry.s3_export->prefix, "muster/");
  EXPECT_EQ(config.telemetry.spool_dir, path("store/spool"));
  EXPECT_TRUE(config.log.copied);
}

TEST_F(ConfigSections, ACustomEndpointUsesPathStyleAndServesSts) {
  config_json["s3"].update({{"endpoint", "http://minio:9000/"},
                            {"allow_http", true},
                            {"prefix", "/a//b/"},
                            {"export_logs", false}});
  const node::Config config = load().value();
  EXPECT_TRUE(config.s3->path_style);
  EXPECT_EQ(config.s3->role.sts_endpoint, "http://minio:9000");
  EXPECT_EQ(config.telemetry.s3_export->prefix, "a/b/");
  EXPECT_FALSE(config.log.copied);
}

TEST_F(ConfigSections, WithoutABucketNothingIsExported) {
  config_json["s3"].erase("bucket");
  EXPECT_FALSE(load().value().telemetry.s3_export);
  EXPECT_THAT(refusal_of("/s3/export_seconds", 60), HasSubstr("no effect without s3.bucket"));
}

TEST_F(ConfigSections, ReadsPersonaAndMetricSettings) {
  config_json["personas"] = {{"queue_size", 10},
                             {"dead_letter_size", 11},
                             {"sweep_seconds", 12},
                             {"allow_private_addresses", true}};
  config_json["metrics"] = {{"csv", false}, {"event_parsing_latency", false}};
  const node::Config config = load().value();
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().queue_size, 10U);
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().dead_letter_size, 11U);
  EXPECT_EQ(config.replica.app.of<slack::PersonaSettings>().sweep_every.count(), 12);
  EXPECT_TRUE(config.replica.app.of<slack::PersonaSettings>().allow_private_addresses);
  EXPECT_FALSE(config.telemetry.csv);
  EXPECT_EQ(config.telemetry.disabled,
            node::MetricSet().set(node::metric_index(slack::Metric::kEventParsing)));
}

TEST_F(ConfigSections, ErrorsNameTheKeyAndTheCauseButNoSecret) {
  write("token", "xoxb-hush");
  write("two-lines", "ID\nhush\n");
  struct Mistake {
    std::string key;
    nlohmann::json value;
    const char* cause;
  };
  const std::vector<Mistake> mistakes = {
      {"slack.client_id", "", "is missing; OAuth needs"},
      {"slack.client_secret_file", "", "is missing; OAuth needs"},
      {"slack.client_secret_file", "token", "contains a Slack token"},
      {"slack.public_url", "", "is missing; OAuth needs"},
      {"slack.public_url", "muster.example.com", "expected a URL"},
      {"slack.public_url", "http://127.0.0.1.example.com", "must use https://"},
      {"slack.public_url", "https://me:hush@example.com", "user name"},
      {"slack.workspaces", "T1", "expected a list"},
      {"slack.workspaces", {"T1", "acme"}, "\"acme\" is not a workspace id"},
      {"peers.cluster_secret_file", "", "openssl rand"},
      {"personas.queue_size", 0, "out of range"},
      {"metrics.csv", "no", "true or false"},
      {"metrics.onboarded_user", false, "did you mean \"onboarded_users\""},
      {"spool.max_bytes", 1, "out of range"},
      {"s3.endpoint", "http://minio:9000", "s3.allow_http"},
      {"s3.region", "a:b", "expected a region"},
      {"s3.bucket", "s3://archive", "without s3://"},
      {"s3.prefix", "a/../b", "component"},
      {"s3.role_arn", "muster", "expected an ARN"},
      {"s3.read_role_arn", "muster", "expected an ARN"},
      {"s3.instance_profile", true, "cannot be combined with an access key"},
      {"s3.metadata_endpoint", "http://127.0.0.1:1", "no effect without s3.instance_profile"},
      {"s3.metadata_endpoint", "https://127.0.0.1:1", "expected http://"},
      {"s3.metadata_endpoint", "http://metadata.test", "loopback"},
      {"s3.external_id", "x", "no effect without s3.role_arn"},
      {"s3.access_key_id", "", "expected an access key id"},
      {"s3.secret_access_key_file", "two-lines", "one line"},
  };
  for (const Mistake& mistake : mistakes) {
    std::string pointer = "/" + mistake.key;
    pointer[pointer.find('.')] = '/';
    EXPECT_THAT(refusal_of(pointer.c_str(), mistake.value),
                testing::AllOf(HasSubstr(mistake.key + ": "), HasSubstr(mistake.cause),
                               testing::Not(HasSubstr("hush"))));
  }
}

}  // namespace
