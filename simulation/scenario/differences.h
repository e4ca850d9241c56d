// Finds where a healed cluster differs from a single peer, and whether people are told of it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace simulation {

inline constexpr const char* kRinging = "paging";  // The value of an unanswered alert or page.

// One thing that users can look up, such as the status of a task.
struct Observable {
  enum class Kind {
    kPlain,
    kTime,   // Of another fact. It is compared if both have it, and a person has caused it.
    kPaged,  // A person is being paged. The cluster may page more people than a single peer.
  };

  std::string value;                 // Empty if there is no such thing.
  std::vector<std::string> names{};  // What a message can call it.
  Kind kind = Kind::kPlain;
  std::string incident{};  // The key of its incident, if it is a part of one.
  std::string owner{};     // The key of its task, alert or page.
};

// By a description that is the same in both runs, such as `the status of the task "roll back"`.
using Observables = std::map<std::string, Observable>;

[[nodiscard]] std::string value_of(const Observables& facts, const std::string& key);
// Times may be two seconds apart, because a peer estimates Slack's clock from whole seconds.
[[nodiscard]] bool are_alike(const std::string& a, const std::string& b);
// The keys whose values are not alike.
[[nodiscard]] std::set<std::string> changed_keys(const Observables& a, const Observables& b);

// A conflict that the API lists, or a passage of a message.
struct Telling {
  std::string text;
  std::set<std::string> readers{};  // Whom the message mentions, or is sent to.
  int period = 0;                   // When it appeared. Each fault and each repair begins a period.
  std::string conflict_in{};        // Of a conflict: the key of its task, or else of its incident.
  std::string message{};            // Its ts.
};

// Returns the passages of a message that report a disagreement, each from its opening line up to
// the next. The usual announcement of a change has none, because it says nothing of another change.
[[nodiscard]] std::vector<std::string> disagreements_in(const std::string& message);

// Who has changed a fact, and in which period that last happened.
struct Concern {
  std::set<std::string> people{};
  int period = 0;
};

struct Difference {
  std::string text;  // A sentence.
  Observable fact;   // With the value that people must be told of.
  Concern concern{};
  std::string told_by{};  // Empty if it is silent.
};

[[nodiscard]] std::vector<Difference> differences_between(
    const Observables& single, const Observables& healed,
    const std::map<std::string, Concern>& concerns);

// Whether `telling` names the fact, and for a part of an incident also its value. A message must be
// from a later period than the last change, and reach someone who has made a change.
[[nodiscard]] bool tells_of(const Telling& telling, const Difference& difference);

// Whether `text` has `phrase` as whole words, in any case.
[[nodiscard]] bool has_phrase(std::string_view text, std::string_view phrase);

struct Comparison {
  std::vector<Difference> differences;
  bool has_refusal = false;  // A command was not replayed, because its reply refused it.

  [[nodiscard]] std::string silent_text() const;
  [[nodiscard]] std::string told_text() const;
};

}  // namespace simulation
