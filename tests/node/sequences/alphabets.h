// The alphabets that the tests search. One for all events would be too wide to go deep, so each has
// a few events that act on each other.
#pragma once

#include <map>
#include <string>

#include "tests/node/sequences/search.h"

namespace tests::sequences {

namespace words {

[[nodiscard]] inline Event is(Severity severity, const std::string& text = "",
                              const std::string& alert = kDisk) {
  return {.text = text, .severity = severity, .alert = alert};
}

[[nodiscard]] inline Event does(const Person& who, Verb verb, Where where = Where::kOnAlert) {
  return {verb, who, where, verb == Verb::kSnooze ? "30m" : ""};
}

[[nodiscard]] inline Event before(Threshold threshold) {
  return {.verb = Verb::kWaitUntilBefore, .threshold = threshold};
}

[[nodiscard]] inline Event after(Threshold threshold) {
  return {.verb = Verb::kWaitUntilAfter, .threshold = threshold};
}

}  // namespace words

#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
inline constexpr bool kIsSanitized = true;  // An event and a fork() then cost several times more.
#else
inline constexpr bool kIsSanitized = false;
#endif

struct Search {
  Alphabet alphabet;
  Depth sanitized;
  Depth quick;
  Depth full;

  // At the depth for this run.
  [[nodiscard]] std::vector<Sequence> sequences() const;
};

[[nodiscard]] const std::map<std::string, Search>& searches();

// Each answer of Ann on one peer, and then each of Bob on the other, merged and followed by a wait.
// A sanitized build tries one way round, without the wait.
[[nodiscard]] std::vector<Sequence> crossing_answers();

}  // namespace tests::sequences
