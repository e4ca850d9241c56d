#include "node/os/clock.h"

namespace node {

crdt::Now read_clock() {
  using std::chrono::duration_cast;
  const auto steady = std::chrono::steady_clock::now().time_since_epoch();
  const auto wall = std::chrono::system_clock::now().time_since_epoch();
  return {crdt::Instant(duration_cast<crdt::SteadyClock::duration>(steady)),
          crdt::WallTime(duration_cast<crdt::WallClock::duration>(wall))};
}

std::chrono::steady_clock::time_point timer_time(crdt::Instant instant) {
  return std::chrono::steady_clock::time_point(instant.time_since_epoch());
}

}  // namespace node
