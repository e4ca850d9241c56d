#include "node/net/slack_api_config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using node::ApiUrl;
using node::parse_api_url;
using testing::HasSubstr;
using testing::Not;

std::string url_refusal(std::string_view url) {
  const auto parsed = parse_api_url(url);
  return parsed ? "" : parsed.error().message;
}

TEST(SlackApiConfig, ParsesTheApiUrl) {
  EXPECT_EQ(*parse_api_url("https://slack.com/api/"), (ApiUrl{true, "slack.com", 443, "/api/"}));
  EXPECT_EQ(*parse_api_url("https://slack-gov.com/api"),
            (ApiUrl{true, "slack-gov.com", 443, "/api/"}));
  EXPECT_EQ(*parse_api_url("http://127.0.0.1:7001"), (ApiUrl{false, "127.0.0.1", 7001, "/"}));
  EXPECT_EQ(*parse_api_url("https://[::1]/api"), (ApiUrl{true, "::1", 443, "/api/"}));
}

TEST(SlackApiConfig, RefusesAUrlThatCouldExposeTheToken) {
  EXPECT_THAT(url_refusal("http://slack.com/api/"), HasSubstr("use https://"));
  EXPECT_THAT(url_refusal("slack.com/api/"), HasSubstr("https://"));
  EXPECT_NE(url_refusal("https:///api/"), "");
  EXPECT_NE(url_refusal("https://slack.com/api/\r\nX: y"), "");
}

TEST(SlackApiConfig, AcceptsOnlyATokenThatIsValidInAHeader) {
  EXPECT_TRUE(node::check_token("xoxb-1-abc"));
  for (const char* wrong : {"", "xoxb-1\r\nHost: x", "xoxb 1", "1234567890", "xapp-1-abc"}) {
    const auto checked = node::check_token(wrong);
    ASSERT_FALSE(checked);
    EXPECT_THAT(checked.error().message, Not(HasSubstr("Host")));
  }
}

}  // namespace
