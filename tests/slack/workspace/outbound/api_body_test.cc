#include "slack/workspace/outbound/api_body.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/form.h"

namespace {

using slack::api_body;

TEST(ApiBody, WritingMethodsTakeTheJsonAsItIs) {
  const slack::ApiBody body = api_body("chat.postMessage", R"({"text":"a&b"})");
  EXPECT_EQ(body.content_type, "application/json; charset=utf-8");
  EXPECT_EQ(body.bytes, R"({"text":"a&b"})");
}

TEST(ApiBody, ReadingMethodsTakeAForm) {
  const slack::ApiBody body =
      api_body("conversations.history",
               R"({"channel":"C1","cursor":"a=b&c","include_all_metadata":true,"limit":15})");
  EXPECT_EQ(body.content_type, "application/x-www-form-urlencoded");
  const auto form = slack::Form::parse(body.bytes);
  ASSERT_TRUE(form);
  EXPECT_EQ(form->size(), 4u);
  EXPECT_EQ(form->at("channel"), "C1");
  EXPECT_EQ(form->at("cursor"), "a=b&c");
  EXPECT_EQ(form->at("include_all_metadata"), "true");
  EXPECT_EQ(form->at("limit"), "15");
}

}  // namespace
