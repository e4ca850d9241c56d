#include "node/cli/setup/credentials.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/support/property.h"

namespace {

using node::cli::Credential;
using node::cli::parse_credential;
using testing::HasSubstr;

TEST(Credentials, AnErrorNamesWhatWasPastedInstead) {
  const auto error = [](Credential credential, const std::string& text) {
    return parse_credential(credential, text).error().message;
  };
  EXPECT_THAT(error(Credential::kBotToken, "xapp-1"), HasSubstr("this is an app-level token"));
  EXPECT_THAT(error(Credential::kBotToken, "xoxp-1"), HasSubstr("this is a user token"));
  EXPECT_THAT(error(Credential::kSigningSecret, "xoxb-1"), HasSubstr("this is a bot token"));
  EXPECT_THAT(error(Credential::kClientSecret, "12.34"), HasSubstr("this is a client ID"));
  EXPECT_THAT(error(Credential::kAppToken, " \r\n"), HasSubstr("empty"));
  EXPECT_THAT(error(Credential::kAppToken, "xapp-1\nxapp-2"), HasSubstr("special character"));
  EXPECT_THAT(error(Credential::kClientSecret, std::string(2000, 'a')), HasSubstr("too long"));
  EXPECT_EQ(node::cli::parse_client_id(" 12.34\n").value(), "12.34");
  EXPECT_FALSE(node::cli::parse_client_id("A012ABC"));
}

TEST(Credentials, AnAcceptedValueFitsAHeaderAndAnErrorNeverQuotesIt) {
  const auto holds = [](const std::string& before, const std::string& after) {
    const std::string prefix = *rc::gen::element<std::string>("", "xoxb-", "xapp-");
    const std::string text = prefix + before + "s3cr3t" + after;
    for (const Credential credential : node::cli::kCredentials) {
      const auto value = parse_credential(credential, text);
      if (!value) {
        RC_ASSERT(!value.error().message.contains("s3cr3t"));
        continue;
      }
      for (const char c : *value) RC_ASSERT((c > ' ' && c < 0x7f));
      RC_ASSERT(parse_credential(credential, *value).value() == *value);
    }
  };
  EXPECT_EQ(tests::counterexample(300, holds), "");
}

}  // namespace
