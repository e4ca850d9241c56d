// What Muster concludes from the times of an alert's reports.
#include "slack/domain/alert/model/report_pattern.h"

#include <gtest/gtest.h>

namespace slack::alerts {
namespace {

using namespace std::chrono_literals;

ReportPattern pattern_of_gaps(const std::vector<std::chrono::seconds>& gaps,
                              bool is_grouped = false,
                              ReportedChange::Kind kind = ReportedChange::Kind::kRepeat) {
  crdt::WallTime time{1000h};
  ReportPattern pattern =
      ReportPattern().after({ReportedChange::Kind::kFirst, time, time, is_grouped});
  for (const std::chrono::seconds gap : gaps) {
    time += gap;
    pattern = pattern.after({kind, time, time, is_grouped});
  }
  return pattern;
}

TEST(ReportPatterns, ASenderThatRepeatsHasStoppedAfterThreeIntervals) {
  const ReportPattern pattern = pattern_of_gaps({15min, 0s, 15min});
  EXPECT_EQ(pattern.stops_at(), pattern.arrived + 45min);
}

TEST(ReportPatterns, RetriesAndIrregularReportsAreNoRepeats) {
  EXPECT_FALSE(pattern_of_gaps({10s, 10s, 10s}).stops_at());
  EXPECT_FALSE(pattern_of_gaps({5min, 1h, 10min}).stops_at());
}

TEST(ReportPatterns, ChangesOfAGroupAndCopiesFromReplicasDoNotShortenItsInterval) {
  for (const ReportPattern& pattern :
       {pattern_of_gaps({5min, 5min, 5min}, true, ReportedChange::Kind::kIncidental),
        pattern_of_gaps({15s, 15s}, true)})
    EXPECT_EQ(pattern.stops_at(), pattern.arrived + 12h);
}

TEST(ReportPatterns, AMemberThatKeepsReturningFlapsAndOnlyANewOneEndsASnooze) {
  ReportPattern pattern = pattern_of_gaps({});
  const auto report = [&](std::vector<std::uint32_t> members) {
    const crdt::WallTime time = pattern.arrived + 1min;
    pattern = pattern.after({.kind = ReportedChange::Kind::kRepeat,
                             .reported = time,
                             .arrived = time,
                             .members = std::move(members)});
  };
  for (int i = 0; i < 4; ++i) {
    report({1, 2});
    report({1});
  }
  const crdt::WallTime answered = pattern.arrived;
  report({1, 2});
  EXPECT_TRUE(pattern.outlasts_flaps(answered));
  EXPECT_EQ(pattern.widened, crdt::WallTime());
  report({1, 2, 3});
  EXPECT_FALSE(pattern.outlasts_flaps(answered));
  EXPECT_EQ(pattern.widened, pattern.arrived);
}

TEST(ReportPatterns, ANewFiringIsNotJudgedByTheRepeatsOfTheLast) {
  const ReportPattern earlier = pattern_of_gaps({1min, 1min});
  const crdt::WallTime time = earlier.arrived + 1h;
  EXPECT_EQ(earlier.after({ReportedChange::Kind::kFirst, time, time}).stops_at(), time + 12h);
}

TEST(ReportPatterns, AReportAfterALongSilenceIsANewFailure) {
  EXPECT_EQ(pattern_of_gaps({25h}).failed_anew, crdt::WallTime());
  const ReportPattern pattern = pattern_of_gaps({49h});
  EXPECT_EQ(pattern.failed_anew, pattern.arrived);
}

}  // namespace
}  // namespace slack::alerts
