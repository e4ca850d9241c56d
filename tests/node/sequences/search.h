// Lists the short sequences of an alphabet, and tries them on the product.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tests/node/sequences/compare.h"

namespace tests::sequences {

// In events after an alphabet's start.
struct Depth {
  std::size_t all = 0;  // Every sequence of this length is tried.
  // Up to this length, the first sequence that reaches each state of the model goes on with every
  // event. That cannot replace `all`, because the product may remember more than the model.
  std::size_t new_states = 0;
};

struct Alphabet {
  Setup setup{};
  std::vector<Sequence> starts{{}};
  std::vector<Event> events{};
};

// Leaves out events where they do not apply.
[[nodiscard]] std::vector<Sequence> sequences_of(const Alphabet& alphabet, Depth depth);

struct Failure {
  Breach breach;
  Sequence sequence;  // Its last event breaks the rule.
};

struct Findings {
  std::size_t tried = 0;          // Sequences, with their prefixes. None goes on after a failure.
  std::vector<Failure> failures;  // The shortest first.
};

// Each prefix runs once, and fork() copies the peers for the sequences that share it. The search
// ends at the first breach of `wanted_rule`. REQUIRES that the process has one thread.
[[nodiscard]] Findings try_sequences(const Setup& setup, std::vector<Sequence> sequences,
                                     std::optional<int> wanted_rule = std::nullopt);

// For each rule, the number of failures and the shortest of them. Empty if there are none.
[[nodiscard]] std::string report_of(const Setup& setup, const Findings& findings);

}  // namespace tests::sequences
