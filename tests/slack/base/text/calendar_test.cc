#include "slack/base/text/calendar.h"

#include <gtest/gtest.h>

#include "crdt/base/rng.h"

namespace {

TEST(Rfc3339, ReadsTheUsualSpellingsOfOneMoment) {
  const crdt::WallTime moment(std::chrono::seconds(1'772'373'900));
  for (const char* text :
       {"2026-03-01T14:05:00Z", "2026-03-01t14:05:00.250z", "2026-03-01 14:05Z",
        "2026-03-01T15:35:00+01:30", "2026-03-01T15:05:00 01:00", "2026-03-01T09:05:00-05:00"}) {
    EXPECT_EQ(slack::parse_rfc3339(text), moment) << text;
  }
  EXPECT_EQ(slack::parse_rfc3339("2026-03-01"), slack::parse_rfc3339("2026-03-01T00:00:00Z"));
  for (const char* text :
       {"", "2026-03-01T", "2026-03-01T14:05", "2026-02-30T14:05:00Z", "2026-03-01T25:05:00Z",
        "2026-03-01T14:05:00.xZ", "2026-03-01T14:05:00Z1", "2026-03-01T14:05:00+"}) {
    EXPECT_EQ(slack::parse_rfc3339(text), std::nullopt) << text;
  }
}

TEST(Rfc3339, IsTheInverseOfTimestampText) {
  crdt::Rng rng({29});
  for (int i = 0; i < 1000; ++i) {
    const crdt::WallTime time(std::chrono::seconds(rng.below(253'402'300'800)));
    EXPECT_EQ(slack::parse_rfc3339(slack::timestamp_text(time)), time);
  }
}

}  // namespace
