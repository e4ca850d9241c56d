#include "slack/base/text/english_date.h"

#include <gtest/gtest.h>

namespace {

TEST(EnglishDate, AnHttpDateHasTwoDigitsForItsDay) {
  const crdt::WallTime time(std::chrono::seconds(784111777));  // The example of RFC 9110.
  EXPECT_EQ(slack::http_date(time), "Sun, 06 Nov 1994 08:49:37 GMT");
  EXPECT_EQ(slack::http_date(time + std::chrono::days(4)), "Thu, 10 Nov 1994 08:49:37 GMT");
}

}  // namespace
