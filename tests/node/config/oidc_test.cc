// The settings for single sign-on.
#include <gmock/gmock.h>

#include "node/config/keys.h"
#include "slack/domain/people/oidc_settings.h"
#include "tests/node/config/fixture.h"

namespace {

class ConfigOidc : public tests::ConfigTest {
 protected:
  ConfigOidc() {
    write("oidc-secret", " hush\r\n");
    config_json["oidc"] = {{"url", " HTTPS://id.test/Realm/ "},
                           {"client_id", " muster "},
                           {"client_secret_file", "oidc-secret"}};
  }
};

TEST_F(ConfigOidc, IsOffUnlessConfiguredAndTrustsNoAddressByDefault) {
  EXPECT_EQ(load().value().replica.app.of<slack::OidcSettings>(),
            (slack::OidcSettings{"https://id.test/Realm/", "muster", "hush", "", false}));
  config_json.erase("oidc");
  EXPECT_EQ(load().value().replica.app.of<slack::OidcSettings>(), slack::OidcSettings{});
}

TEST_F(ConfigOidc, ErrorsNameTheKeyAndTheCauseButNoSecret) {
  write("two-lines", "hush\nhush\n");
  const std::vector<std::tuple<std::string, json, std::string>> mistakes = {
      {"url", "id.test", "expected a URL"},
      {"url", "http://id.test", "allow_http"},
      {"url", "https://id.test/?tenant=1", "without a query"},
      {"url", "https://id.test/.well-known/openid-configuration", "without /.well-known"},
      {"client_id", " ", "is missing"},
      {"client_secret_file", "absent", "absent"},
      {"client_secret_file", "two-lines", "one line"},
      {"trust_email", "yes", "true or false"},
      {"client_secret", "hush", "client_secret_"}};
  for (const auto& [key, value, cause] : mistakes) {
    EXPECT_THAT(refusal_of(("/oidc/" + key).c_str(), value),
                testing::AllOf(testing::HasSubstr("oidc." + key + ": "), testing::HasSubstr(cause),
                               testing::Not(testing::HasSubstr("hush"))));
  }
  for (const std::string key : {"url", "client_id", "client_secret_file"}) {
    const json complete = config_json;
    config_json["oidc"].erase(key);
    EXPECT_THAT(refusal(), testing::HasSubstr("oidc." + key + ": "));
    config_json = complete;
  }
}

TEST_F(ConfigOidc, ReloadsANewSecretAndCanBeTurnedOffAndOn) {
  node::Config running = load().value();
  const auto reloaded = [&] {
    const node::ConfigUpdate update = node::plan_update(running, load().value());
    EXPECT_THAT(update.restart_needed, testing::IsEmpty());
    running = update.config;
    return running.replica.app.of<slack::OidcSettings>();
  };
  write("oidc-secret", "rotated");
  EXPECT_EQ(reloaded().client_secret, "rotated");
  json section = config_json["oidc"];
  config_json.erase("oidc");
  EXPECT_EQ(reloaded(), slack::OidcSettings{});
  section.update({{"user_claim", "slack_id"}, {"trust_email", true}});
  config_json["oidc"] = section;
  EXPECT_EQ(reloaded(),
            (slack::OidcSettings{"https://id.test/Realm/", "muster", "rotated", "slack_id", true}));
}

}  // namespace
