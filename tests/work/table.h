// The actions of actions.txt, and the table of their counts in counts.txt.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tests/work/counting_store.h"

namespace tests::work {

struct Action {
  std::string name;
  std::vector<std::string> steps;
  bool may_grow = false;  // With the company.
};

struct Actions {
  std::vector<std::string> setup;
  std::vector<Action> measured;
};

[[nodiscard]] Actions read_actions(const std::string& text);

struct Row {
  std::string name;
  std::array<Counts, 2> counts{};  // At the usual size, and at ten times that.
};

using Table = std::vector<Row>;

[[nodiscard]] Table read_table(const std::string& text);
[[nodiscard]] std::string to_text(const Table& table);

// Returns a line for each count that has risen, or that grows more than the action may.
[[nodiscard]] std::string objections_to(const Row& measured, const Action& action,
                                        const Table& stored);

}  // namespace tests::work
