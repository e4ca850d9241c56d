// Monotonic time and wall time, in microseconds. Neither clock has a now(), so pure code can only
// receive the time as an argument.
//
// `steady` counts from an arbitrary start and never decreases. Deadlines use it. `wall` counts from
// the Unix epoch and can jump in either direction. It provides last-writer-wins timestamps, the
// dates of records and the age of signatures, and never determines causality.
#pragma once

#include <chrono>
#include <cstdint>

namespace crdt {

struct SteadyClock {
  using duration = std::chrono::duration<std::int64_t, std::micro>;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<SteadyClock>;
};

struct WallClock {
  using duration = std::chrono::duration<std::int64_t, std::micro>;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<WallClock>;
};

using Instant = SteadyClock::time_point;
using WallTime = WallClock::time_point;

struct Now {
  Instant steady;
  WallTime wall;
};

}  // namespace crdt
