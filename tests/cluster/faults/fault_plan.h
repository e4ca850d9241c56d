// The schedule of faults for one run, drawn from a seed in advance.
//
// Link faults may overlap with peer faults. No two faults affect the same link, or the same peer's
// process, disk or clock, at the same time. Faults that the machine does not support are omitted
// without changing the others. Times are relative to the start of the run.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/cluster/faults/peer_faults.h"

namespace tests {

struct Fault {
  FaultKind kind = FaultKind::kKill;
  std::chrono::milliseconds at{0};
  std::chrono::milliseconds lasts{0};
  int peer = 1;
  int other = 2;   // The link's other end. In a one-way fault, this side receives nothing.
  int amount = 0;  // Delay in ms, resets per 1,000 reads, or clock step in seconds.
};

struct FaultPlanOptions {
  std::uint64_t seed = 0;
  int peers = 3;
  std::chrono::milliseconds length{0};
  std::chrono::milliseconds every{0};  // The mean time between the starts of two faults.
  std::vector<FaultKind> kinds;
};

[[nodiscard]] std::vector<Fault> draw_faults(const FaultPlanOptions& options);

// Returns text such as "peer 2 killed", without the time.
[[nodiscard]] std::string describe_fault(const Fault& fault);

}  // namespace tests
