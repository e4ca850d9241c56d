// A stream of random numbers, derived from the run's seed, a purpose and an index.
//
// Each link, node and kind of input has its own stream. Removing a step from a plan then does not
// change the draws for the others, which makes shrinking possible. Only integer arithmetic is used,
// so the draws do not depend on the compiler or libm.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/base/rng.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

class RandomStream {
 public:
  RandomStream(std::uint64_t seed, std::string_view purpose, std::uint64_t index = 0);

  [[nodiscard]] crdt::Rng& rng() { return rng_; }
  std::uint64_t next() { return rng_.next(); }
  std::uint64_t below(std::uint64_t bound) { return rng_.below(bound); }
  // Both bounds are inclusive.
  std::uint64_t between(std::uint64_t low, std::uint64_t high) {
    return low + rng_.below(high - low + 1);
  }
  Duration between(Duration low, Duration high);
  bool chance(std::uint64_t in, std::uint64_t of) { return rng_.below(of) < in; }
  // Approximately exponential: linear between powers of two, and at most 40 times the mean.
  Duration exponential(Duration mean);
  crdt::Rng::Seed seed();

  template <class T>
  const T& pick(const std::vector<T>& from) {
    CHECK(!from.empty());
    return from[rng_.below(from.size())];
  }

  template <class T>
  void shuffle(std::vector<T>& all) {
    for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[rng_.below(i)]);
  }

 private:
  crdt::Rng rng_;
};

}  // namespace simulation
