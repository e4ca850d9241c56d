// `muster manifest`. manifest_types.sh checks its output against Slack's types.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cluster/cluster.h"

namespace {

using testing::HasSubstr;

TEST(ManifestCommand, AppliesAndNormalizesItsOptions) {
  auto manifest = nlohmann::json::parse(tests::run_muster(
      {"manifest", "--url", " HTTPS://example.com/muster/ ", "--name", "Ops \"bot\"",
       "--incident-command", "Incident", "--token-rotation", "--organization"}));
  EXPECT_EQ(manifest["display_information"]["name"], "Ops \"bot\"");
  EXPECT_EQ(manifest["oauth_config"]["redirect_urls"][0],
            "https://example.com/muster/slack/oauth/callback");
  EXPECT_THAT(manifest["features"]["slash_commands"].dump(), HasSubstr(R"("/incident")"));
  EXPECT_EQ(manifest["settings"]["token_rotation_enabled"], true);
  EXPECT_EQ(manifest["settings"]["org_deploy_enabled"], true);
}

TEST(ManifestCommand, SocketModeNeedsAUrlOnlyForOAuth) {
  const std::string text = tests::run_muster({"manifest", "--socket-mode"});
  EXPECT_EQ(nlohmann::json::parse(text)["settings"]["socket_mode_enabled"], true);
  EXPECT_THAT(text, testing::Not(HasSubstr("/slack/")));
  const std::string with_oauth =
      tests::run_muster({"manifest", "--socket-mode", "--url", "https://example.com"});
  EXPECT_EQ(tests::count_of(with_oauth, "/slack/"), 1);
  EXPECT_THAT(with_oauth, HasSubstr("https://example.com/slack/oauth/callback"));
  EXPECT_THAT(tests::run_muster({"manifest"}, 2), HasSubstr("--url or --socket-mode"));
  EXPECT_THAT(tests::run_muster({"manifest", "--socket-mode", "--token-rotation"}, 2),
              HasSubstr("OAuth needs --url"));
}

TEST(ManifestCommand, RefusesInvalidOptions) {
  for (const char* url : {"", "example.com", "http://example.com", "https://example.com/?a"}) {
    EXPECT_THAT(tests::run_muster({"manifest", "--url", url}, 2), HasSubstr("--url: "));
  }
  const auto refusal = [](const std::string& option, const std::string& value) {
    return tests::run_muster({"manifest", "--url", "https://example.com", option, value}, 2);
  };
  EXPECT_THAT(refusal("--name", std::string(36, 'a')), HasSubstr("1 to 35 characters"));
  EXPECT_THAT(refusal("--incident-command", "/a b"), HasSubstr("letters, digits"));
  EXPECT_THAT(refusal("--incident-command", "/persona"), HasSubstr("already uses /persona"));
}

}  // namespace
