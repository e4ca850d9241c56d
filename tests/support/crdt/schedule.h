// A random schedule of operations on a few replicas of one document. After every step, the replica
// is compared with the independent reference model.
//
// A schedule includes:
// - local edits;
// - deltas that arrive late, twice, out of order or never;
// - fragments that are computed late, merged twice or delivered to the wrong peer;
// - forwarding of the delta that a merge produced;
// - restores from a backup under a new replica id.
//
// Every delta and fragment passes through the codec. The schedule checks the result of every apply
// and merge, and the state after every step. At the end it checks that merging is commutative,
// associative and idempotent, and that the replicas converge.
#pragma once

#include <cstdint>

#include "tests/support/crdt/choices.h"
#include "tests/support/crdt/crdt_subjects.h"

namespace tests {

// Throws LawViolation if a check fails.
void run_schedule(const Subject& subject, Choices& choices);

// Runs kLawCases seeds. Returns the first failing seed and its message, or an empty string.
[[nodiscard]] std::string run_law_cases(const Subject& subject);

}  // namespace tests
