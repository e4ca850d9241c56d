#include "simulation/core/checks.h"

#include <gtest/gtest.h>

namespace simulation {
namespace {

TEST(Checks, EachHasItsOwnCode) {
  for (std::size_t i = 0; i < kChecks; ++i) {
    const CheckInfo& info = info_of(static_cast<Check>(i));
    EXPECT_EQ(parse_check(info.code), static_cast<Check>(i)) << info.code;
    EXPECT_EQ(parse_failure_kind(name_of(info.kind)), info.kind) << info.code;
  }
  EXPECT_EQ(parse_check("no-such-check"), std::nullopt);
}

}  // namespace
}  // namespace simulation
