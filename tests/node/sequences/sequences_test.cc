// Every short sequence of events follows the ten rules of an alert's life.
#include <gtest/gtest.h>

#include <iostream>
#include <ranges>

#include "tests/node/sequences/alphabets.h"

namespace tests::sequences {
namespace {

using namespace words;
using enum Severity;
using enum Threshold;
using enum Verb;

void expect_rules_hold(const Setup& setup, const std::vector<Sequence>& sequences) {
  const Findings findings = try_sequences(setup, sequences);
  std::cout << "Tried " << findings.tried << " sequences.\n";
  EXPECT_GE(findings.tried, 1U);
  EXPECT_TRUE(findings.failures.empty()) << report_of(setup, findings);
}

struct ShortSequences : testing::TestWithParam<std::string> {};

TEST_P(ShortSequences, FollowTheRules) {
  const Search& search = searches().at(GetParam());
  expect_rules_hold(search.alphabet.setup, search.sequences());
}

INSTANTIATE_TEST_SUITE_P(Of, ShortSequences,
                         testing::ValuesIn(searches() | std::views::keys |
                                           std::ranges::to<std::vector>()),
                         [](const auto& info) { return info.param; });

TEST(CrossingSequences, EndAlikeOnBothPeersAndTheLaterAnswerDecides) {
  expect_rules_hold({.peers = 2}, crossing_answers());
}

// Each of these has once silenced an alert.

TEST(KnownSequences, ASnoozeThatAnEscalationHasEndedDoesNotCoverAReturn) {
  const Event snooze{kSnooze, "ann", Where::kOnAlert, "4h"};
  const Sequence start{is(kCritical), snooze, does("ann", kEscalate), does("bob", kAck),
                       is(kResolved)};
  std::vector<Sequence> sequences(2, start);
  sequences[1].push_back(after(kLateReturn));
  for (Sequence& sequence : sequences) sequence.push_back(is(kCritical));
  expect_rules_hold({}, sequences);
}

TEST(KnownSequences, AnAcknowledgementDoesNotReturnWithItsSeverity) {
  std::vector<Sequence> sequences;
  for (const Severity lower : {kUnknown, kError}) {
    for (const Verb verb : {kEscalate, kEscalateToDatabase, kSnooze}) {
      sequences.push_back(
          {is(kCritical), does("ann", kAck), is(lower), does("ann", verb), is(kCritical)});
      // The rules do not say whether a known word after an unknown one restarts the step's wait.
      if (lower == kError) sequences.back().push_back(after(kNextStep));
    }
  }
  expect_rules_hold({}, sequences);
}

TEST(KnownSequences, ResolvingAStormLeavesAnAlertThatHasRisenAboveItsSnooze) {
  std::vector<Sequence> sequences;
  for (const Verb verb : {kResolve, kResolveAndConfirm}) {
    sequences.push_back({is(kCritical, "", kQueue), is(kCritical), does("ann", kAck), is(kError),
                         does("ann", kSnooze), is(kCritical), does("cy", verb), after(kNextStep),
                         after(kNextStep)});
  }
  expect_rules_hold({.has_storm = true}, sequences);
}

}  // namespace
}  // namespace tests::sequences
