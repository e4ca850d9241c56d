// The check of short sequences finds an injected bug for each of the ten rules, and names the rule.
#include <gtest/gtest.h>

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "tests/node/sequences/alphabets.h"

#ifdef MUSTER_PLANTED

namespace tests::sequences {
namespace {

// Tries some of the sequences that the quick tests try, and that pass there.
bool finds_bug(crdt::Bug bug, int rule, const std::string& name) {
  const Search& search = searches().at(name);
  crdt::injected_bug = bug;
  const Findings findings = try_sequences(
      search.alphabet.setup, sequences_of(search.alphabet, {1, search.quick.new_states}), rule);
  crdt::injected_bug.reset();
  return std::ranges::contains(findings.failures, rule,
                               [](const Failure& one) { return one.breach.rule; });
}

using enum crdt::Bug;

TEST(BugsInSequences, Rule1) { EXPECT_TRUE(finds_bug(kUnansweredPageIsFinal, 1, "Chain")); }

TEST(BugsInSequences, Rule2) {
  EXPECT_TRUE(finds_bug(kAbsenceIgnored, 2, "Absences"));
  EXPECT_TRUE(finds_bug(kAbsenceSilences, 2, "Absences"));
}

TEST(BugsInSequences, Rule3) {
  EXPECT_TRUE(finds_bug(kNewcomerWaits, 3, "Handoffs"));
  EXPECT_TRUE(finds_bug(kFormerPersonStillRings, 3, "Handoffs"));
}

TEST(BugsInSequences, Rule4) {
  EXPECT_TRUE(finds_bug(kEarliestAnswerDecides, 4, "Answers"));
  EXPECT_TRUE(finds_bug(kAnswerCoversHigherSeverity, 4, "Severities"));
}

TEST(BugsInSequences, Rule5) {
  EXPECT_TRUE(finds_bug(kFormerHolderNotRung, 5, "Holds"));
  EXPECT_TRUE(finds_bug(kAcknowledgementNeverEnds, 5, "Holds"));
  EXPECT_TRUE(finds_bug(kSnoozeNeverEnds, 5, "Holds"));
  EXPECT_TRUE(finds_bug(kSnoozeCoversHigherSeverity, 5, "Holds"));
}

TEST(BugsInSequences, Rule6) {
  EXPECT_TRUE(finds_bug(kAcknowledgementOutlivesResolution, 6, "Returns"));
  EXPECT_TRUE(finds_bug(kSnoozeCoversLaterFiring, 6, "Returns"));
  EXPECT_TRUE(finds_bug(kSnoozeEndsWithFlap, 6, "Returns"));
  EXPECT_TRUE(finds_bug(kReturnSkipsFirstStep, 6, "Returns"));
  EXPECT_TRUE(finds_bug(kReturnBeginsAgain, 6, "Returns"));
}

TEST(BugsInSequences, Rule7) { EXPECT_TRUE(finds_bug(kEventStaysAnswered, 7, "Events")); }

TEST(BugsInSequences, Rule8) {
  EXPECT_TRUE(finds_bug(kCommandAnswersOthersPages, 8, "Commands"));
  EXPECT_TRUE(finds_bug(kEscalationRingsItsAuthor, 8, "Answers"));
}

TEST(BugsInSequences, Rule9) {
  EXPECT_TRUE(finds_bug(kAnswerGuessesPolicy, 9, "Commands"));
  EXPECT_TRUE(finds_bug(kResolveClosesUnasked, 9, "Commands"));
}

TEST(BugsInSequences, Rule10) {
  EXPECT_TRUE(finds_bug(kPersonsPageHasNoFallback, 10, "PersonsPages"));
}

}  // namespace
}  // namespace tests::sequences

#endif
