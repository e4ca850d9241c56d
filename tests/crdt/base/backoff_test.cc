#include "crdt/base/backoff.h"

#include <gtest/gtest.h>

#include <chrono>

namespace {

TEST(Backoff, DoublesUpToItsLimitAndStartsOverAfterAReset) {
  crdt::Backoff backoff(std::chrono::seconds(3), std::chrono::seconds(20));
  for (const int expected : {3, 6, 12, 20, 20}) EXPECT_EQ(backoff.next().count(), expected);
  backoff.reset();
  EXPECT_EQ(backoff.delay().count(), 3);
}

}  // namespace
