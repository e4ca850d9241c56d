// The settings for outgoing webhooks.
#include <gmock/gmock.h>

#include "node/config/keys.h"
#include "slack/features/webhooks/settings.h"
#include "tests/node/config/fixture.h"

namespace {

class ConfigWebhooks : public tests::ConfigTest {
 protected:
  ConfigWebhooks() {
    write("hook-secret", "\xEF\xBB\xBFwhsec_" + std::string(32, 'A') + "\r\n");
    config_json["webhooks"] = json::parse(R"([{
      "name": "tickets", "url": " HTTPS://tracker.test/in/?key=a@b ", "events": [" Followup.* "],
      "secret_file": "hook-secret", "previous_secret_file": "old-secret"}])");
  }
};

TEST_F(ConfigWebhooks, LoadsAnEndpointAndAdoptsARotation) {
  const node::Config running = load().value();
  slack::WebhookEndpoint expected{
      "tickets", "https://tracker.test/in/?key=a@b", {std::string(24, '\0')}, {"followup.*"}};
  EXPECT_THAT(running.replica.app.of<slack::WebhookEndpoints>(), testing::ElementsAre(expected));

  write("old-secret", std::string(32, '/'));
  const node::ConfigUpdate update = node::plan_update(running, load().value());
  expected.secrets.emplace_back(24, '\xff');
  EXPECT_THAT(update.adopted, testing::ElementsAre("webhooks"));
  EXPECT_THAT(update.config.replica.app.of<slack::WebhookEndpoints>(),
              testing::ElementsAre(expected));
  config_json.erase("webhooks");
  EXPECT_TRUE(node::plan_update(running, load().value())
                  .config.replica.app.of<slack::WebhookEndpoints>()
                  .empty());
}

TEST_F(ConfigWebhooks, NamesWhatIsWrongWithoutQuotingSecrets) {
  using testing::HasSubstr;
  EXPECT_THAT(refusal_of("/webhooks/0/url", "http://tracker.test/"), HasSubstr("allow_http"));
  for (const char* url :
       {"tracker.test", "ftp://a.test", "https://u:hush@a.test", "https://a.test/?a b"}) {
    const std::string message = refusal_of("/webhooks/0/url", url);
    EXPECT_THAT(message, HasSubstr("webhooks[0].url: expected a URL"));
    EXPECT_THAT(message, testing::Not(HasSubstr("hush")));
  }
  EXPECT_THAT(refusal_of("/webhooks/0/events/0", "task.done"),
              HasSubstr("no event type \"task.done\""));
  EXPECT_THAT(refusal_of("/webhooks/0/events", json::array()), HasSubstr("leave the key out"));
  EXPECT_THAT(refusal_of("/webhooks/0/name", std::string(25, 'a')), HasSubstr("at most 24"));
  EXPECT_THAT(refusal_of("/webhooks/1", config_json["webhooks"][0]), HasSubstr("has this name"));
  EXPECT_THAT(refusal_of("/webhooks/16", json::object()), HasSubstr("webhooks"));
  EXPECT_THAT(refusal_of("/webhooks/0/secret_file", ""), HasSubstr("expected this or secret_env"));
  EXPECT_THAT(refusal_of("/webhooks/0/secret_file", "secret"),
              testing::AllOf(HasSubstr("expected whsec_"), testing::Not(HasSubstr("shhh"))));
  config_json["webhooks"][0].update({{"url", "http://tracker.test"}, {"allow_http", true}});
  EXPECT_TRUE(load());
}

}  // namespace
