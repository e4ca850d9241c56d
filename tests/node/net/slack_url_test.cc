#include "node/net/slack_api_config.h"

#include <gtest/gtest.h>

namespace {

using node::SlackUrl;
using node::UrlScheme;

crdt::Result<SlackUrl> issued_url(std::string_view text, UrlScheme scheme = UrlScheme::kHttp) {
  return node::parse_slack_url(text, scheme, {false, "127.0.0.1", 7001, "/api/"});
}

TEST(SlackUrl, AcceptsSlackHostsAndTheApiOrigin) {
  for (const char* url :
       {"https://hooks.slack.com/actions/T1/2/x", "https://slack.com", "https://Files.Slack.com/u",
        "https://hooks.slack-gov.com:443/a?b=c", "http://127.0.0.1:7001/respond/1"}) {
    EXPECT_TRUE(issued_url(url)) << url;
  }
}

TEST(SlackUrl, SplitsAWebSocketUrl) {
  EXPECT_EQ(*issued_url("wss://wss-primary.slack.com/link/?ticket=1", UrlScheme::kWebSocket),
            (SlackUrl{true, "wss-primary.slack.com", 443, "/link/?ticket=1"}));
  EXPECT_EQ(*issued_url("ws://127.0.0.1:7001?ticket=1", UrlScheme::kWebSocket),
            (SlackUrl{false, "127.0.0.1", 7001, "/?ticket=1"}));
  EXPECT_FALSE(issued_url("https://slack.com/", UrlScheme::kWebSocket));
  EXPECT_FALSE(issued_url("ws://slack.com/", UrlScheme::kWebSocket));
}

TEST(SlackUrl, RefusesEverythingElseWithoutQuotingIt) {
  for (const char* url :
       {"", "https://", "slack.com/secret", "http://hooks.slack.com/secret",
        "https://notslack.com/secret", "https://slack.com.example/secret",
        "https://slack.com@a.example/secret", "https://a.example@slack.com/secret",
        "https://a.example?.slack.com/secret", "https://a.example#.slack.com/secret",
        "https://a.example\\.slack.com/secret", "https://a.example%2f.slack.com/secret",
        "https://a.example:1.slack.com/secret", "https://slack.com:8443/secret",
        "https://slack.com/secret\r\nX: y", "wss://slack.com/secret",
        "http://127.0.0.1:7002/secret", "https://127.0.0.1:7001/secret"}) {
    const auto parsed = issued_url(url);
    ASSERT_FALSE(parsed) << url;
    EXPECT_EQ(parsed.error().message.find("secret"), std::string::npos);
  }
}

}  // namespace
