#include "node/picture/route.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <vector>

namespace {

using testing::HasSubstr;

class PictureRouteTest : public testing::Test {
 protected:
  using Origin = slack::PictureOrigin;

  // Describes the last step of a chain of redirects.
  std::string follow(Origin origin, const std::vector<std::string>& urls) {
    last.reset();
    for (const std::string& url : urls) {
      const auto route = route_picture(options, origin, url, last ? &*last : nullptr);
      if (!route) return route.error().message;
      last = *route;
    }
    return std::string(last->check_address ? "checked" : "unchecked") +
           (last->send_token ? " with token" : "");
  }

  node::PictureOptions options;
  std::optional<node::PictureRoute> last;
  const std::string web = "https://example.org/a/b.png";
  const std::string file = "https://files.slack.com/files-pri/T1-F1/a.png";
};

TEST_F(PictureRouteTest, ResolvesRedirectsAndEncodesOnlyWhatNeedsIt) {
  EXPECT_EQ(follow(Origin::kUser, {web, "../my photo.png"}), "checked");
  EXPECT_EQ(last->url, "https://example.org/my%20photo.png");
  const std::string presigned = "https://example.org/a%2Fb+c%C3%A9.png?key=a%2Fb%3D&n=1";
  EXPECT_EQ(follow(Origin::kUser, {presigned}), "checked");
  EXPECT_EQ(last->url, presigned);
}

TEST_F(PictureRouteTest, RefusesPrivateAddressesInAnySpellingAndAfterRedirects) {
  for (const std::string url : {"https://10.0.0.1/", "https://0x7f.1/", "https://2130706433/",
                                "https://[::ffff:7f00:1]/", "http://LOCALHOST/"}) {
    EXPECT_EQ(follow(Origin::kOperator, {url}), node::kPrivateAddressRefused) << url;
    EXPECT_EQ(follow(Origin::kAvatar, {web, url}), node::kPrivateAddressRefused) << url;
  }
}

TEST_F(PictureRouteTest, RequiresHttpsExceptOnLoopback) {
  options.allow_private_addresses = true;
  EXPECT_EQ(follow(Origin::kUser, {"https://10.0.0.1/"}), "unchecked");
  EXPECT_EQ(follow(Origin::kUser, {"http://[::1]:8000/"}), "unchecked");
  for (const char* url : {"http://10.0.0.1/", "http://example.org/", "file:///a", "s3://b/k"}) {
    EXPECT_THAT(follow(Origin::kOperator, {web, url}), HasSubstr("must use https://")) << url;
  }
  EXPECT_THAT(follow(Origin::kUser, {"https://a:b@example.org/"}), HasSubstr("password"));
  EXPECT_THAT(follow(Origin::kUser, {"https://example.org/\r\nA: b"}), HasSubstr("not valid"));
}

TEST_F(PictureRouteTest, SendsTheTokenOnlyToTheFileServer) {
  EXPECT_EQ(follow(Origin::kSlackFile, {file, "/other"}), "checked with token");
  EXPECT_EQ(follow(Origin::kSlackFile, {file, web}), "checked");
  EXPECT_EQ(follow(Origin::kSlackFile, {file, web, file, "/other"}), "checked");
  EXPECT_EQ(follow(Origin::kUser, {file}), "checked");
  for (const char* url : {"https://files.slack.com.example.org/", "http://files.slack.com/",
                          "https://files.slack.com:444/", "https://slack.com/api/auth.revoke"}) {
    EXPECT_EQ(follow(Origin::kSlackFile, {url}), "the file is not stored in Slack") << url;
  }
}

TEST_F(PictureRouteTest, BehindAProxyNamesFromUsersNeedTheSetting) {
  options.slack.proxy.address = "127.0.0.1:3128";
  EXPECT_THAT(follow(Origin::kUser, {web}), HasSubstr("behind a proxy"));
  EXPECT_EQ(follow(Origin::kOperator, {web}), "unchecked");
  EXPECT_EQ(follow(Origin::kOperator, {"https://10.0.0.1/"}), node::kPrivateAddressRefused);
  options.allow_private_addresses = true;
  EXPECT_EQ(follow(Origin::kUser, {web}), "unchecked");
}

}  // namespace
