// The settings for PagerDuty and for a peer's own heartbeat.
#include <gmock/gmock.h>

#include "node/config/keys.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/features/alerts/heartbeats/settings.h"
#include "tests/node/config/fixture.h"

namespace {

class ConfigOutsideServices : public tests::ConfigTest {
 protected:
  ConfigOutsideServices() {
    write("shop-key", "\xEF\xBB\xBFkey-1\r\n");
    config_json.merge_patch(json::parse(R"({
      "paging": {"pagerduty": {"url": "http://127.0.0.1:9/v2/enqueue",
                               "services": [{"name": "Shop", "routing_key_file": "shop-key"}]}},
      "heartbeat": {"url": "http://127.0.0.1:9/ping?key=1", "every_seconds": 30}})"));
  }
};

TEST_F(ConfigOutsideServices, BothReloadWithoutARestart) {
  const node::Config running = load().value();
  EXPECT_EQ(running.replica.app.of<slack::oncall::PagingSettings>()
                .section("pagerduty")
                .secrets.at("shop"),
            "key-1");
  EXPECT_EQ(running.replica.app.of<slack::HeartbeatSettings>().url,
            "http://127.0.0.1:9/ping?key=1");
  write("shop-key", "key-2");
  config_json["heartbeat"]["every_seconds"] = 5;
  const node::ConfigUpdate update = node::plan_update(running, load().value());
  EXPECT_THAT(update.adopted, testing::UnorderedElementsAre("paging.pagerduty.services",
                                                            "heartbeat.every_seconds"));
  EXPECT_EQ(update.config.replica.app.of<slack::oncall::PagingSettings>()
                .section("pagerduty")
                .secrets.at("shop"),
            "key-2");
  EXPECT_EQ(update.config.replica.app.of<slack::HeartbeatSettings>().every.count(), 5);
}

TEST_F(ConfigOutsideServices, NamesWhatIsWrong) {
  EXPECT_THAT(refusal_of("/paging/pagerduty/services", json::array()), HasSubstr("at least one"));
  EXPECT_THAT(refusal_of("/paging/pagerduty/services/1", {{"name", "shop"}}),
              HasSubstr("services[1].name: another service"));
  EXPECT_THAT(refusal_of("/paging/pagerduty/services/1", {{"name", "db"}}),
              HasSubstr("routing_key_env"));
  EXPECT_THAT(refusal_of("/heartbeat/url", "http://monitor.test/"), HasSubstr("allow_http"));
  EXPECT_THAT(refusal_of("/heartbeat/every_seconds", 0), HasSubstr("every_seconds"));
}

}  // namespace
