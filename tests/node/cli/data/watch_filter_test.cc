#include "node/cli/data/watch_filter.h"

#include <gtest/gtest.h>

namespace {

TEST(WatchFilter, AdmitsOnlyNewerOrConcurrentStates) {
  node::cli::WatchFilter filter;
  const auto admit = [&](int a, int b, bool deleted = false) {
    return filter.admit(
        {{"key", "k"}, {"deleted", deleted}, {"version_vector", {{"a", a}, {"b", b}}}});
  };
  EXPECT_FALSE(admit(2, 1, true));  // The client never had the key.
  EXPECT_FALSE(admit(1, 1));        // A peer that has not seen the deletion.
  EXPECT_TRUE(admit(3, 1));
  EXPECT_FALSE(admit(3, 1));
  EXPECT_TRUE(admit(2, 2));  // The other side of a partition.
  EXPECT_TRUE(admit(3, 2));
  EXPECT_TRUE(admit(4, 2, true));
  EXPECT_FALSE(admit(4, 3, true));
}

}  // namespace
