// What all rules share: the time, who is on call (rule 2), and the messages that they expect.
#pragma once

#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/node/sequences/events.h"

namespace tests::sequences {

// A step's place is one of these, or a person.
inline constexpr const char* kOnCallPlace = "on call";
inline constexpr const char* kBackupPlace = "backup";

struct Rota {
  // Returns false if the event changes nothing, or the rules do not say what it does.
  bool change(const Event& event);
  // With `counts_absent`, answers as if nobody were away.
  [[nodiscard]] Person person_in(const std::string& place, bool counts_absent = false) const;

  std::vector<Person> layer{"ann", "bob", "cy"};  // From the person whose turn it is.
  Person taker{};                                 // Has taken the shift.
  std::set<Person> away{};
  std::set<Person> deactivated{};
};

struct Expected {
  Message message;
  int rule = 0;
  bool is_required = true;           // Otherwise the rules leave it open.
  std::vector<std::string> words{};  // That its text must have.
};

using Thresholds = std::multimap<Time, Threshold>;

struct World {
  // Makes `rule` answer for what happens from now on.
  void follow(int rule) { rules[now] = rule; }
  [[nodiscard]] int rule_at(Time time) const { return std::prev(rules.upper_bound(time))->second; }
  // Under the rule that is followed now. The result is valid until the next call.
  Expected& expect(const Person& to, Message::Kind kind, const std::string& alert = "");

  Setup setup;
  Time now{0};
  Rota rota{};
  std::map<Time, int> rules{{Time::min(), 1}};
  std::vector<Expected> expected{};  // Since the latest event began.
};

}  // namespace tests::sequences
