#include "simulation/plan/setup.h"

#include <gtest/gtest.h>

namespace {

using namespace simulation;

constexpr std::int64_t kNamesACommand = 2;
constexpr std::int64_t kPartsMax = 20;

// Parts are exchanged one at a time. With too many, peers reconcile for a minute after their stores
// are equal.
TEST(Setup, ReconcilesLongAndShortRunsInEquallyFewParts) {
  for (const Duration length : {Duration(2min), Duration(10min), Duration(24h)}) {
    Options options;
    options.length = length;
    options.offer_rows = 3;
    const auto config = config_of(options, 0, *first_setups(options).front());
    const std::int64_t names = kNamesACommand * (length / options.command_every);
    EXPECT_LE(names / static_cast<std::int64_t>(config.gossip.reconciliation_part_max), kPartsMax);
  }
}

}  // namespace
