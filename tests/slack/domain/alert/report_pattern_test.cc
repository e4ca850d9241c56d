// What Muster concludes from the times of an alert's reports.
#include "slack/domain/alert/model/report_pattern.h"

#include <gtest/gtest.h>

namespace slack::alerts {
namespace {

using namespace std::chrono_literals;

ReportPattern pattern_of_gaps(const std::vector<std::chrono::seconds>& gaps,
                              SourceKind source = SourceKind::kRepeats,
                              ReportedChange::Kind kind = ReportedChange::Kind::kRepeat) {
  crdt::WallTime time{1000h};
  ReportPattern pattern =
      ReportPattern().after({.reported = time, .arrived = time, .source = source});
  for (const std::chrono::seconds gap : gaps) {
    time += gap;
    pattern = pattern.after({.kind = kind, .reported = time, .arrived = time, .source = source});
  }
  return pattern;
}

TEST(ReportPatterns, ASenderThatRepeatsHasStoppedAfterThreeIntervals) {
  const ReportPattern pattern = pattern_of_gaps({15min, 0s, 15min});
  EXPECT_EQ(pattern.stops_at(), pattern.arrived + 45min);
}

TEST(ReportPatterns, OnlyASourceThatSaysSoRepeats) {
  for (const SourceKind source : {SourceKind::kEvents, SourceKind::kOnce})
    EXPECT_FALSE(pattern_of_gaps({5min, 5min, 5min}, source).stops_at());
}

TEST(ReportPatterns, OnlyAnEventRecursAfterThreeHours) {
  EXPECT_EQ(pattern_of_gaps({2h, 2h}, SourceKind::kEvents).recurred, crdt::WallTime());
  EXPECT_EQ(pattern_of_gaps({3h}, SourceKind::kOnce).recurred, crdt::WallTime());
  const ReportPattern pattern = pattern_of_gaps({3h, 1h}, SourceKind::kEvents);
  EXPECT_EQ(pattern.recurred, pattern.arrived - 1h);
}

TEST(ReportPatterns, AFiringFromAnEarlierReleaseKeepsItsRules) {
  ReportPattern pattern{.is_from_start = true, .arrived = crdt::WallTime(1000h)};
  const auto report = [&](ReportedChange::Kind kind) {
    const crdt::WallTime time = pattern.arrived + 7h;
    pattern = pattern.after({.kind = kind, .reported = time, .arrived = time, .text = 1});
  };
  report(ReportedChange::Kind::kRepeat);
  EXPECT_EQ(pattern.source, SourceKind::kUnstated);
  EXPECT_EQ(pattern.recurred, crdt::WallTime());
  report(ReportedChange::Kind::kFirst);
  EXPECT_EQ(pattern.source, SourceKind::kEvents);
}

TEST(ReportPatterns, ChangesOfAGroupAndCopiesFromReplicasDoNotShortenItsInterval) {
  for (const ReportPattern& pattern :
       {pattern_of_gaps({5min, 5min, 5min}, SourceKind::kRepeats,
                        ReportedChange::Kind::kIncidental),
        pattern_of_gaps({15s, 15s}), pattern_of_gaps({5min, 1h, 10min})})
    EXPECT_EQ(pattern.stops_at(), pattern.arrived + 12h);
}

TEST(ReportPatterns, OnlyANewMemberEndsASnooze) {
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
  report({1, 2});
  EXPECT_EQ(pattern.widened, crdt::WallTime());
  report({1, 2, 3});
  EXPECT_EQ(pattern.widened, pattern.arrived);
}

TEST(ReportPatterns, AnEpisodeEndsWithAPauseOfMoreThanTwelveMinutes) {
  const ReportPattern first = pattern_of_gaps({1h});
  const crdt::WallTime ended = first.arrived + 1h;
  const ReportPattern calm = first.after({.kind = ReportedChange::Kind::kFall,
                                          .reported = ended,
                                          .arrived = ended,
                                          .calms = true,
                                          .is_urgent = false});
  for (const std::chrono::seconds pause : {720s, 721s}) {
    const crdt::WallTime time = ended + pause;
    const crdt::WallTime began = pause == 720s ? first.episode_began : time;
    EXPECT_EQ(first.after({.reported = time, .arrived = time, .resolved_at = ended}).episode_began,
              began);
    EXPECT_EQ(calm.after({.kind = ReportedChange::Kind::kRise, .reported = time, .arrived = time})
                  .episode_began,
              began);
  }
}

TEST(ReportPatterns, ANewFiringIsNotJudgedByTheRepeatsOfTheLast) {
  const ReportPattern earlier = pattern_of_gaps({1min, 1min});
  const crdt::WallTime time = earlier.arrived + 1h;
  EXPECT_EQ(
      earlier.after({.reported = time, .arrived = time, .source = SourceKind::kRepeats}).stops_at(),
      time + 12h);
}

TEST(ReportPatterns, AReportAfterALongSilenceIsANewFailure) {
  EXPECT_EQ(pattern_of_gaps({25h}).failed_anew, crdt::WallTime());
  const ReportPattern pattern = pattern_of_gaps({49h});
  EXPECT_EQ(pattern.failed_anew, pattern.arrived);
}

}  // namespace
}  // namespace slack::alerts
