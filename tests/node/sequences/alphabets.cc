#include "tests/node/sequences/alphabets.h"

#include <array>

#include "tests/support/case_count.h"

namespace tests::sequences {
namespace {

using namespace words;
using enum Severity;
using enum Threshold;
using enum Verb;
using enum Where;

constexpr std::array kAnswerVerbs{
    kAck, kUnack, kSnooze, kCancel, kEscalate, kEscalateToDatabase, kReassignToDatabase};

Alphabet chain_with(Setup::Fallback fallback) {
  return {{.fallback = fallback},
          {{is(kError)}},
          {after(kNextStep), before(kRepeat), after(kRepeat), does("bob", kEscalate),
           does("bob", kSnooze), after(kEndOfHold)}};
}

Alphabet absences() {
  return {{},
          {{}, {does("ann", kGoAway), does("bob", kGoAway), does("cy", kGoAway)}},
          {is(kError), does("ann", kGoAway), does("bob", kGoAway), does("dana", kGoAway),
           does("ann", kComeBack), does("ann", kTakeShift), after(kNextStep)}};
}

Alphabet handoffs() {
  return {{.has_delayed_contact = true, .has_handoff = true},
          {{is(kError)}, {before(kHandoff), is(kError)}},
          {after(kHandoff), after(kNextStep), after(kDelayedContact), after(kRepeat),
           does("cy", kTakeShift), does("bob", kSnooze), after(kEndOfHold)}};
}

Alphabet answers() {
  Alphabet alphabet{{}, {{is(kError)}}, {after(kNextStep), after(kEndOfHold), is(kCritical)}};
  for (const Verb verb : kAnswerVerbs) {
    for (const char* who : {"ann", "bob"}) alphabet.events.push_back(does(who, verb));
  }
  return alphabet;
}

Alphabet severities() {
  return {{},
          {{is(kCritical)}, {is(kError)}},
          {is(kCritical), is(kError), is(kResolved), does("ann", kAck), does("bob", kSnooze),
           does("ann", kEscalate)}};
}

Alphabet holds() {
  return {{},
          {{is(kError), does("bob", kAck)}, {is(kError), does("bob", kSnooze)}},
          {before(kEndOfHold), after(kEndOfHold), after(kReminder), does("cy", kWork),
           does("bob", kGoAway), does("bob", kLeave), is(kCritical)}};
}

Alphabet returns() {
  return {{},
          {{is(kError)}},
          {is(kError), is(kResolved), does("ann", kAck), does("bob", kSnooze), before(kNextStep),
           after(kNextStep), before(kLateReturn), after(kLateReturn), after(kEndOfHold)}};
}

Alphabet falls() {
  return {{},
          {{is(kCritical)}, {is(kWarning)}},
          {is(kCritical), is(kError), is(kWarning), does("bob", kAck), does("bob", kSnooze),
           after(kNextStep), after(kLateReturn)}};
}

Alphabet passed_on() {
  return {{},
          {{is(kError), does("ann", kReassignToDatabase)},
           {is(kError), does("ann", kEscalateToDatabase)}},
          {is(kCritical), is(kError), is(kResolved), does("mei", kAck), does("mei", kSnooze),
           does("mei", kEscalate), after(kNextStep), after(kRepeat), after(kEndOfHold)}};
}

Alphabet reports_of_events() {
  return {
      {.source = Setup::Source::kEvents},
      {{is(kError, "db1 at 91%"), does("ann", kAck)}},
      {is(kError, "db1 at 92%"), is(kError, "db2 at 91%"), does("ann", kAck), before(kLongPause),
       after(kLongPause), before(kNextChange), after(kNextChange), after(kEndOfHold)}};
}

Alphabet failures_of_a_job() {
  return {{.source = Setup::Source::kJob},
          {{is(kError), does("ann", kAck)}},
          {is(kError), is(kResolved), does("ann", kAck), before(kLongPause), after(kLongPause)}};
}

Alphabet commands() {
  return {{.has_two_policies = true},
          {{is(kCritical), is(kError, "", kQueue)}},
          {does("ann", kAck, kInIncident), does("ann", kAck, kElsewhere),
           does("ann", kSnooze, kInIncident), does("ann", kEscalate, kInIncident),
           does("ann", kWork, kInIncident), does("mei", kAck, kInIncident),
           does("cy", kAck, kInIncident), does(kScript, kSnooze, kInIncident), does("cy", kResolve),
           does("cy", kResolveAndConfirm), after(kNextStep)}};
}

Alphabet persons_pages() {
  Alphabet alphabet{{.has_incident = true},
                    {},
                    {does("mei", kAck, kInIncident), does("ann", kAck, kInIncident),
                     does("cy", kAck, kInIncident), does("cy", kCancel, kInIncident),
                     does("cy", kResolveAndConfirm), does("cy", kReopen, kInIncident),
                     after(kNextStep), after(kRepeat), before(kEndOfPause), after(kEndOfPause)}};
  for (const char* target : {"shop", "database", "@mei", "@ann"})
    alphabet.starts.push_back({{kPage, "ann", kInIncident, target}});
  return alphabet;
}

// Adds the wait for whatever is due next. Returns an empty sequence if an event does not apply.
Sequence with_next_wait(Sequence sequence) {
  Model model({.peers = 2});
  for (const Event& event : sequence) {
    if (!model.apply(event)) return {};
  }
  const std::string attention = model.statuses_of(kDisk).front().attention;
  if (attention != "acknowledged" && !kIsSanitized)
    sequence.push_back(after(attention == "muted" ? kEndOfHold : kNextStep));
  return sequence;
}

}  // namespace

std::vector<Sequence> Search::sequences() const {
  return sequences_of(alphabet, case_count(kIsSanitized ? sanitized : quick, full));
}

const std::map<std::string, Search>& searches() {
  using enum Setup::Fallback;
  static const std::map<std::string, Search> kSearches{
      {"Chain", {chain_with(kPolicy), {1, 2}, {3, 12}, {8, 16}}},
      {"OperatorsAsFallback", {chain_with(kOperators), {1, 2}, {2, 12}, {6, 16}}},
      {"NoFallback", {chain_with(kNone), {1, 2}, {2, 12}, {6, 16}}},
      {"Absences", {absences(), {1, 1}, {2, 5}, {6, 16}}},
      {"Handoffs", {handoffs(), {1, 1}, {2, 6}, {6, 16}}},
      {"Answers", {answers(), {1, 1}, {2, 2}, {4, 16}}},
      {"Severities", {severities(), {1, 1}, {3, 12}, {6, 16}}},
      {"Holds", {holds(), {1, 1}, {2, 12}, {5, 16}}},
      {"Returns", {returns(), {1, 2}, {3, 12}, {6, 16}}},
      {"Falls", {falls(), {1, 1}, {2, 4}, {5, 16}}},
      {"PassedOn", {passed_on(), {1, 1}, {2, 3}, {5, 16}}},
      {"Events", {reports_of_events(), {1, 1}, {2, 12}, {6, 16}}},
      {"Jobs", {failures_of_a_job(), {1, 2}, {2, 12}, {7, 16}}},
      {"Commands", {commands(), {1, 1}, {2, 4}, {5, 16}}},
      {"PersonsPages", {persons_pages(), {1, 1}, {2, 12}, {5, 16}}},
  };
  return kSearches;
}

std::vector<Sequence> crossing_answers() {
  std::vector<Sequence> starts{{is(kError)}};
  if (kFullCounts) {
    for (const Verb verb : kAnswerVerbs) {
      if (verb != kUnack) starts.push_back({is(kError), does("bob", verb)});
    }
  }
  std::vector<Sequence> sequences;
  for (const Sequence& start : starts) {
    for (const Verb first : kAnswerVerbs) {
      for (const Verb second : kAnswerVerbs) {
        for (std::size_t peer = 0; peer < (kIsSanitized ? 1 : 2); ++peer) {
          Sequence sequence = start;
          sequence.push_back({kCut});
          sequence.emplace_back(does("ann", first)).peer = peer;
          sequence.emplace_back(does("bob", second)).peer = 1 - peer;
          sequence.push_back({kHeal});
          sequences.push_back(with_next_wait(sequence));
        }
      }
    }
  }
  return sequences;
}

}  // namespace tests::sequences
