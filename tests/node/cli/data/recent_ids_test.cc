#include "node/cli/data/recent_ids.h"

#include <gtest/gtest.h>

namespace {

TEST(RecentIds, RemembersAtLeastItsCapacityAndAtMostTwiceThat) {
  node::cli::RecentIds ids(2);
  for (const char* id : {"a", "b", "c"}) EXPECT_TRUE(ids.insert(id));
  for (const char* id : {"a", "b", "c"}) EXPECT_FALSE(ids.insert(id));
  EXPECT_TRUE(ids.insert("d"));
  EXPECT_FALSE(ids.insert("c"));
  EXPECT_TRUE(ids.insert("a"));
}

}  // namespace
