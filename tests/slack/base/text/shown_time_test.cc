#include "slack/base/text/shown_time.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/rng.h"
#include "slack/base/text/calendar.h"

namespace {

crdt::WallTime instant_at(const char* text) { return slack::parse_rfc3339(text).value(); }

std::optional<std::chrono::seconds> kolkata_only(const std::string& zone, crdt::WallTime) {
  return zone == "Asia/Kolkata" ? std::optional(std::chrono::seconds(19'800)) : std::nullopt;
}

slack::ReaderClock reader_in(const std::string& zone, const char* now = "2027-01-04T12:00:00Z") {
  return {instant_at(now), slack::offset_of_zone(zone, kolkata_only), zone};
}

// Returns an RFC 3339 time, an error or "not a time".
std::string time_typed_as(std::string_view text, slack::Tense tense = slack::Tense::kFuture,
                          const char* now = "2027-01-04T12:00:00Z") {
  const auto parts = slack::parse_shown_time(text);
  if (!parts) return "not a time";
  const auto time = slack::instant_of(*parts, reader_in("UTC+1", now), kolkata_only, tense);
  return time ? slack::timestamp_text(*time) : time.error().message;
}

TEST(ShownTime, HasTheWeekdayAndOnlyAnotherYear) {
  const crdt::WallTime time = instant_at("2027-01-04T10:54:09Z");
  slack::ReaderClock reader = reader_in("UTC+1");
  EXPECT_EQ(shown_time(time, reader), "Mon 4 Jan 11:54 UTC+1");
  reader.zone.clear();
  EXPECT_EQ(shown_time(time, reader), "Mon 4 Jan 11:54");
  EXPECT_EQ(shown_time(time, reader, slack::TimePrecision::kSeconds), "Mon 4 Jan 11:54:09");
  EXPECT_EQ(shown_time(instant_at("2026-12-31T22:59:00Z"), reader), "Thu 31 Dec 2026 23:59");
  EXPECT_EQ(shown_time(instant_at("2026-12-31T23:00:00Z"), reader), "Fri 1 Jan 00:00");
  EXPECT_EQ(shown_time(time, reader_in("Asia/Kolkata", "2026-12-31T20:00:00Z")),
            "Mon 4 Jan 16:24 (Asia/Kolkata)");
  EXPECT_EQ(slack::absolute_time(time), "Mon 4 Jan 2027 10:54 UTC");
}

TEST(ShownTime, OnlyMustersOwnTimesInASentenceMoveToTheReadersZone) {
  const slack::ReaderClock reader = reader_in("Asia/Kolkata");
  EXPECT_EQ(
      with_reader_times("From Mon 4 Jan 2027 10:54 UTC to Thu 14 Jan 2027 20:00:05 UTC.", reader),
      "From Mon 4 Jan 16:24 (Asia/Kolkata) to Fri 15 Jan 01:30:05 (Asia/Kolkata).");
  for (const char* text : {"", " UTC", "2027-01-04 10:54 UTC", "Tue 4 Jan 2027 10:54 UTC",
                           "Mon 4 Jan 10:54 UTC", "Mon 4 Jan 2027 10:54 UTC+10"}) {
    EXPECT_EQ(with_reader_times(text, reader), text);
  }
}

TEST(ShownTime, IsReadAsPeopleTypeIt) {
  for (const char* text :
       {"Mon 4 Jan 11:54", " mon 4 jan 2027 11:54:00 ", "4 Jan 10:54 utc", "Jan 4 7:24 UTC-3:30",
        "Monday, January 4th at 11:54", "Mon\u00a04\u00a0Jan 16:24 (Asia/Kolkata)"}) {
    EXPECT_EQ(time_typed_as(text), "2027-01-04T10:54:00Z") << text;
  }
  EXPECT_EQ(time_typed_as("Tue 5 Jan"), "2027-01-04T23:00:00Z");
  EXPECT_THAT(time_typed_as("Tue 4 Jan 11:54"), testing::HasSubstr("that day is Mon 4 Jan 2027"));
  EXPECT_THAT(time_typed_as("4 Jan 11:54 (Mars)"), testing::HasSubstr("no time zone"));
  EXPECT_EQ(time_typed_as("29 Feb 11:54"), "this year has no such day");
  for (const char* text : {"", "Mon", "Mon 11:54", "32 Jan", "4 Jan 25:00", "4 Jan 11", "4 Jan UTC",
                           "29 Feb 2027", "4 Jan 11:54 CET", "4 Jan 11:54 UTC soon"}) {
    EXPECT_EQ(time_typed_as(text), "not a time") << text;
  }
}

TEST(ShownTime, AMissingYearFollowsTheTense) {
  using enum slack::Tense;
  EXPECT_EQ(time_typed_as("28 Dec 01:00", kPast), "2026-12-28T00:00:00Z");
  EXPECT_EQ(time_typed_as("Mon 28 Dec 01:00", kPast), "2026-12-28T00:00:00Z");
  EXPECT_EQ(time_typed_as("28 Dec 01:00", kFuture), "2027-12-28T00:00:00Z");
  EXPECT_EQ(time_typed_as("3 Jan 01:00", kFuture), "2027-01-03T00:00:00Z");
  EXPECT_EQ(time_typed_as("3 Jan 01:00", kFuture, "2027-12-28T12:00:00Z"), "2028-01-03T00:00:00Z");
}

TEST(ShownTime, WhateverIsShownIsReadBack) {
  crdt::Rng rng({96});
  const std::array zones{"UTC", "UTC+10", "UTC-3:30", "Asia/Kolkata"};
  for (int i = 0; i < 2000; ++i) {
    const crdt::WallTime now = instant_at("2027-01-04T12:00:00Z");
    const bool has_seconds = rng.below(2) == 0;
    const auto precision =
        has_seconds ? slack::TimePrecision::kSeconds : slack::TimePrecision::kMinutes;
    const crdt::WallTime time = now - std::chrono::days(400) +
                                std::chrono::minutes(rng.below(1'500'000)) +
                                std::chrono::seconds(has_seconds ? rng.below(60) : 0);
    slack::ReaderClock reader = reader_in(zones.at(rng.below(zones.size())));
    if (rng.below(2) == 0) reader.zone.clear();
    const std::string text = shown_time(time, reader, precision);
    ASSERT_EQ(instant_of(slack::parse_shown_time(text).value(), reader, kolkata_only,
                         i % 2 == 0 ? slack::Tense::kPast : slack::Tense::kFuture)
                  .value(),
              time)
        << text;
    ASSERT_EQ(with_reader_times("at " + absolute_time(time, precision) + '.', reader),
              "at " + text + '.');
  }
}

}  // namespace
