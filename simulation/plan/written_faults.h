// Completes the faults that a person wrote without `amount` or `salt`, so that each has its effect.
//
// A fault with both fields is run as it is. The simulator prints both, and its own plans may have
// faults without an effect, such as a partition whose nodes the shrinker has removed.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/base/result.h"
#include "simulation/plan/plan.h"

namespace simulation {

// No generated fault has this amount. With it, a crash lasts for the fault's whole length, and each
// node of a ring reaches the smallest possible majority.
inline constexpr std::uint64_t kFullEffect = 1'002;

// Whether the fault ends after some time. The others happen once, or never end.
[[nodiscard]] bool has_length(FaultKind kind);
[[nodiscard]] bool affects_all_nodes(FaultKind kind);

[[nodiscard]] std::uint64_t default_amount(FaultKind kind);
[[nodiscard]] std::uint64_t default_salt(const Fault& fault, const Options& options);

// Sets the options that the fault at `index` needs, or says why it cannot have its effect.
[[nodiscard]] crdt::Result<void> admit_written_fault(Plan& plan, std::size_t index);

}  // namespace simulation
