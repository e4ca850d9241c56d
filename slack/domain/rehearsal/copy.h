// What a rehearsal needs to know of a cluster. See docs/design/rehearsals.md.
//
// It is built from chosen values, and not by removing others. It therefore has no secret, no text
// of an alert and no real address. People are named by handles, which are the keys of Chain::names.
#pragma once

#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "slack/domain/oncall/entries/hours.h"

namespace slack::rehearsal {

inline constexpr std::chrono::weeks kRehearsedTime{4};

struct CopiedPeer {
  std::string name;
  std::string site{};                 // Empty if it has none.
  std::set<std::string> providers{};  // Of oncall::provider_names().
};

// The times at which a chain has the same people in each step.
struct Staffing {
  std::vector<oncall::Interval> times{};
  std::set<std::string> first{};  // Whom the first step with people is meant for.
  std::set<std::string> away{};   // Those whose absence leaves a later step empty.
  std::size_t turns = 1;          // Among how many of `first` that step takes turns.
};

// A policy and the fallback, at the times when some services page that policy.
struct Chain {
  std::string service{};                // The only one in `file`.
  std::vector<std::string> services{};  // As people read them.
  // For `muster apply`. It has the overrides and absences of all staffings, which can be more than
  // one file may have.
  nlohmann::json file{};
  std::map<std::string, std::string> names{};
  std::string zone = "UTC";
  std::chrono::seconds delay{0};  // Of the policy.
  std::chrono::seconds round{0};  // From the first step until the last contact has had its turn.
  std::vector<Staffing> staffings{};
};

struct Copy {
  oncall::Interval range{};
  std::vector<CopiedPeer> peers{};
  std::vector<Chain> chains{};
  std::vector<std::string> notes{};  // Sentences about what is left out or assumed.
};

[[nodiscard]] std::string to_text(const Copy& copy);
[[nodiscard]] crdt::Result<Copy> parse_copy(std::string_view text);

}  // namespace slack::rehearsal
