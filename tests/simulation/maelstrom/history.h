// The client operations of one Maelstrom test and their results, as Jepsen records them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "simulation/core/virtual_time.h"

namespace tests::maelstrom {

enum class Outcome {
  kOk,
  kFail,  // It certainly had no effect, or was a failed read.
  kInfo,  // The effect is unknown: the answer was missing or indefinite.
};

// `f` is Maelstrom's name for the operation: "broadcast", "add", "read", "generate" or "echo".
struct Operation {
  std::string f;
  std::int64_t value = 0;              // The value added, or the result of a counter's read.
  std::vector<std::int64_t> elements;  // The result of a set's read, in the order of the answer.
  std::string id;                      // The result of "generate".
  std::size_t node = 0;
  Outcome outcome = Outcome::kInfo;
  bool last = false;  // A final read, after healing.
  // Positions in the total order of all invocations and completions, followed by their times.
  std::uint64_t invoked = 0;
  std::uint64_t completed = 0;
  simulation::Time invoked_at{};
  simulation::Time completed_at{};
};

using History = std::vector<Operation>;  // In the order of invocation.

}  // namespace tests::maelstrom
