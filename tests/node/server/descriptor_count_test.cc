#include "node/server/descriptor_count.h"

#include <gtest/gtest.h>

#include <fstream>
#include <vector>

namespace {

TEST(DescriptorCount, ListsManyDescriptorsOnlyPeriodically) {
  std::vector<std::ifstream> files(node::DescriptorCount::kAlwaysListedMax);
  for (std::ifstream& file : files) file.open("/dev/null");
  node::DescriptorCount count;
  const crdt::Instant now{};
  const std::uint64_t before = count.read(now, 10);
  EXPECT_EQ(before, node::open_descriptors());
  files.pop_back();
  EXPECT_EQ(count.read(now, 15), before + 5);
  EXPECT_EQ(count.read(now + node::DescriptorCount::kListEvery, 15), before - 1);
}

}  // namespace
