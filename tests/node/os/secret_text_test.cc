#include "node/os/secret_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <vector>

namespace {

using node::clean_secret;
using testing::HasSubstr;

RC_GTEST_PROP(SecretText, AnyPaddingIsRemoved, ()) {
  const auto padding = rc::gen::container<std::vector<std::string>>(rc::gen::element<std::string>(
      " ", "\t", "\r\n", "\n", "\uFEFF", "\u00A0", "\u202F", "\u200B", "\u3000"));
  const auto secret = *rc::gen::nonEmpty(
      rc::gen::container<std::string>(rc::gen::elementOf(std::string("abcXYZ019-_+/"))));
  std::string text = secret;
  for (const std::string& one : *padding) text.insert(0, one);
  for (const std::string& one : *padding) text += one;
  RC_ASSERT(clean_secret(text).value() == secret);
}

TEST(SecretText, ReadsUtf16InBothByteOrders) {
  using namespace std::string_view_literals;
  EXPECT_EQ(clean_secret("\xFF\xFEx\0y\0\xA0\0\r\0\n\0"sv).value(), "xy");
  EXPECT_EQ(clean_secret("\xFE\xFF\0x\0y\x20\x2F\0\n"sv).value(), "xy");
}

TEST(SecretText, RefusesQuotesAndAssignmentsWithoutRepeatingTheSecret) {
  for (const char* text : {"\"hush\"", "'hush'\n", "“hush”", "`hush`", "hush\"", " \"hush"}) {
    EXPECT_EQ(clean_secret(text).error().message, "the secret is in quotes; remove them") << text;
  }
  for (const char* text : {"SLACK_SIGNING_SECRET=hush", "export TOKEN=\"hush\"", "S3=hush",
                           "aws_secret_access_key = hush", "SLACK_SECRET=\n"}) {
    EXPECT_THAT(clean_secret(text).error().message,
                testing::AllOf(HasSubstr("KEY=value"), testing::Not(HasSubstr("hush"))))
        << text;
  }
}

TEST(SecretText, KeepsEqualsSignsAndQuotesThatBelongToTheSecret) {
  for (const char* text : {"whsec_MfKEY9r8GKYqrTwjUPD8ILPZIo2LaLa=", "c2VjcmV0cw==", "pass=word",
                           "a+b/c=d", "JBSWY3DPEE======", "it's long", "two words"}) {
    EXPECT_EQ(clean_secret(text).value(), text);
  }
}

}  // namespace
