// Applies the checkers of Jepsen and Maelstrom to a History. They follow jepsen.checker (set-full,
// unique-ids), maelstrom.workload.pn-counter and maelstrom.checker.
//
// set_full() is stricter than the version of Jepsen that Maelstrom uses. It also reports elements
// that appear twice in one read, and elements that were never added.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tests/simulation/maelstrom/history.h"

namespace tests::maelstrom {

struct SetVerdict {
  std::size_t attempts = 0;
  std::size_t acknowledged = 0;
  std::vector<std::int64_t> stable;      // Seen by every read from some time on.
  std::vector<std::int64_t> lost;        // Acknowledged or read, and then permanently missing.
  std::vector<std::int64_t> never_read;  // Neither acknowledged nor read.
  std::vector<std::int64_t> duplicates;  // Twice in one read.
  std::vector<std::int64_t> unexpected;  // In a read, but never added.
  // For each stable element the time from when it was known to the last read that missed it.
  std::vector<simulation::Duration> stable_latencies;  // Ascending.

  [[nodiscard]] bool valid() const {
    return lost.empty() && duplicates.empty() && unexpected.empty() && !stable.empty();
  }
  // Returns the `q` quantile of the stable latencies. REQUIRES a stable element.
  [[nodiscard]] simulation::Duration latency(double q) const;
};

[[nodiscard]] SetVerdict set_full(const History& history);

// Each final read must equal the sum of the acknowledged adds and any subset of the indefinite
// ones. Describes the violation, if there is one.
[[nodiscard]] std::optional<std::string> counter_fault(const History& history);

// Every generated id must be unique.
[[nodiscard]] std::optional<std::string> ids_fault(const History& history);

// Every request must succeed, which Maelstrom calls total availability.
[[nodiscard]] std::optional<std::string> availability_fault(const History& history);

}  // namespace tests::maelstrom
