// CHECK aborts the process if an invariant is broken. It is enabled in every build, so that a bug
// stops a peer before it writes wrong data, and the simulator can replay the failure from its seed.
// While a real peer serves a request, it throws instead (crdt/base/throwing_checks.h).
//
// Report bad input with a Result (crdt/base/result.h), never with CHECK.
#pragma once

namespace crdt {

// Prints the condition and its source location to standard error, then aborts.
[[noreturn]] void check_failed(const char* condition, const char* file, int line);

}  // namespace crdt

#define CHECK(condition) \
  ((condition) ? static_cast<void>(0) : ::crdt::check_failed(#condition, __FILE__, __LINE__))
