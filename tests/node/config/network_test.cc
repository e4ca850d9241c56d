// The proxy and the certificate authority for outbound connections, and Twilio's kinds of account.
#include <gmock/gmock.h>

#include "node/config/member_secrets.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/config/fixture.h"
#include "tests/node/net/tls_server.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class ConfigNetwork : public tests::ConfigTest {
 protected:
  ConfigNetwork() {
    write("proxy-password", "hush\r\n");
    write("ca.pem", tests::TlsServer().certificate());
    config_json.merge_patch(json::parse(R"({
      "network": {"proxy": "proxy.test:3128", "proxy_user": "muster", "ca_file": "ca.pem",
                  "proxy_password_file": "proxy-password", "no_proxy": [" *.Corp.test:587 "]},
      "s3": {"access_key_id": "AKIA1", "secret_access_key_file": "secret"}})"));
  }
};

TEST_F(ConfigNetwork, AppliesToSlackAndS3UnlessTheyHaveAProxyOfTheirOwn) {
  const node::Config config = load().value();
  for (const node::Proxy& proxy :
       {config.network.proxy, config.slack_api.proxy, config.s3.value().proxy}) {
    EXPECT_EQ(proxy.password, "hush");
    EXPECT_TRUE(proxy.is_used_for("slack.com"));
    EXPECT_FALSE(proxy.is_used_for("mail.corp.test") || proxy.is_used_for("localhost"));
  }
  EXPECT_EQ(config.slack_api.extra_ca_file, path("ca.pem"));
  EXPECT_EQ(config.s3.value().extra_ca_file, path("ca.pem"));
  config_json["slack"]["proxy"] = "other.test:8080";
  const node::Proxy own = load().value().slack_api.proxy;
  EXPECT_EQ(own.address, "other.test:8080");
  EXPECT_EQ(own.password, "");
}

TEST_F(ConfigNetwork, AJoiningPeerGetsTheProxyAndIsToldOfTheAuthority) {
  const node::MemberSecrets received = node::parse_member_secrets(load().value().member_secrets());
  EXPECT_EQ(received.sections["network"]["proxy_password_file"], "hush");
  EXPECT_EQ(received.file_names[node::file_name_key("hush")], "proxy-password");
  EXPECT_FALSE(received.slack_settings.contains("proxy"));
  EXPECT_THAT(received.not_copied, testing::Contains("network.ca_file"));
}

TEST_F(ConfigNetwork, NamesWhatIsWrong) {
  EXPECT_THAT(refusal_of("/network/proxy", "http://ann:hush@proxy.test:3128"),
              AllOf(HasSubstr("without http://"), Not(HasSubstr("hush"))));
  EXPECT_THAT(refusal_of("/network/proxy_user", ""), HasSubstr("belong together"));
  EXPECT_THAT(refusal_of("/network/no_proxy/0", "a.test, b.test"), HasSubstr("a list of host"));
  EXPECT_THAT(refusal_of("/network/ca_file", "secret"), HasSubstr("expected a PEM file"));
}

using ConfigTwilio = tests::ConfigTest;

TEST_F(ConfigTwilio, TakesAnApiKeyAndAMessagingService) {
  config_json["paging"]["twilio"] = json::parse(R"({"url": "http://127.0.0.1:9",
      "account_sid": "AC1", "api_key_sid": "SK1", "api_key_secret_file": "secret",
      "messaging_service_sid": "MG1"})");
  const node::Config config = load().value();
  const auto& twilio = config.replica.app.of<slack::oncall::PagingSettings>().section("twilio");
  EXPECT_EQ(twilio.secrets.at("api_key_sid"), "shhh");
  EXPECT_EQ(node::parse_member_secrets(config.member_secrets())
                .sections["paging"]["twilio"]["messaging_service_sid"],
            "MG1");
  EXPECT_THAT(refusal_of("/paging/twilio/account_sid", "SK1"), HasSubstr("starts with AC"));
  EXPECT_THAT(refusal_of("/paging/twilio/messaging_service_sid", ""), HasSubstr("from"));
  EXPECT_THAT(refusal_of("/paging/twilio/api_key_sid", ""), HasSubstr("auth_token"));
}

}  // namespace
