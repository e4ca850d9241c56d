// Takes the reason out of another server's refusal.
#include "slack/runtime/feature/refusal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/base64.h"
#include "tests/slack/runtime/feature/refusal_laws.h"
#include "tests/support/property.h"

namespace slack {
namespace {

TEST(Refusals, GiveTheMessageOfJsonHtmlOrText) {
  for (const auto& [body, reason] : std::map<std::string, std::string>{
           {R"({"code": 21608, "message": "The number is unverified", "status": 400})",
            "The number is unverified"},
           {R"({"error": "invalid_client", "error_description": "AADSTS7000215:\r\nWrong"})",
            "invalid_client; AADSTS7000215: Wrong"},
           {R"({"messages": [{"status": "1", "error-text": "Throughput Rate Exceeded"}]})",
            "Throughput Rate Exceeded"},
           {R"({"error": {"message": "Bad"}, "errors": ["Bad", "Worse"]})", "Bad; Worse"},
           {R"({"state": "<!here>", "api_key": "abc"})", "{'api_key':(hidden),'state':'(!here)'}"},
           {"<html><title>502</title><h1>Bad &amp; gone</h1><p>nginx</html>", "Bad & gone nginx"},
           {"\x1b[31mNo\xFF\tcredit\n", "No\uFFFD credit"},
           {"Invalid token: it has expired", "Invalid token; it has expired"},
           {"<Error><Code>Denied</Code><Text>No credit</Text></Error>", "Denied No credit"},
           {"+1 500-555-0001 / 5005550001 is not valid", "(hidden) / (hidden) is not valid"},
           {"{}", ""},
           {"", ""}})
    EXPECT_EQ(reason_in(body, {}), reason);
}

TEST(Refusals, QuoteNoCredentialOfTheRequest) {
  const HttpCall call{.url = "https://me:in-login@a.test/hook/T0123abcdefgh?password=in%20query",
                      .headers = {{"Authorization", "Basic " + to_base64("me:in-header")}},
                      .body = "client_secret=in%26form&scope=mail",
                      .content_type = "application/x-www-form-urlencoded",
                      .secrets = {"ann", "The private title of a page"}};
  for (const char* quoted : {"in-login", "T0123abcdefgh", "in query", "in-header", "in&form",
                             "in%26form", "ann", "IN-LOGIN", "private title of"})
    EXPECT_EQ(reason_in(std::string("cannot use mail:") + quoted + '!', secrets_of(call)),
              "cannot use mail:(hidden)!");
}

TEST(Refusals, AnyBodyGivesOneShortLineWithoutTheSecret) {
  const auto any_body = [] {
    const auto piece =
        rc::gen::oneOf(rc::gen::arbitrary<std::string>(),
                       rc::gen::element<std::string>("{\"error\": \"", "\"}", "[", "<p>", "&lt;",
                                                     "\n", "😀", "s3cr3t", "\\u0073", "3cr3t",
                                                     "\x1b[0m", "token=", std::string(190, 'x')));
    std::string body;
    for (int left = *rc::gen::inRange(0, 8); left > 0; --left) body += *piece;
    return body;
  };
  const auto check = [&] {
    const std::string body = *rc::gen::resize(rc::kNominalSize, rc::gen::exec(any_body));
    RC_ASSERT(tests::broken_refusal_law(body) == "");
  };
  EXPECT_EQ(tests::counterexample(500, check), "");
}

}  // namespace
}  // namespace slack
