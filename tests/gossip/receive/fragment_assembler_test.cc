#include "gossip/receive/fragment_assembler.h"

#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

FragmentPart full_part(std::uint32_t index) {
  return {"k", index, false, crdt::Bytes(kFragmentPartMax, 'a')};
}

TEST(FragmentAssembler, JoinsThePartsOfEachLink) {
  FragmentAssembler assembler;
  EXPECT_FALSE(assembler.add({1}, full_part(0), false).value().complete);
  EXPECT_EQ(assembler.add({2}, {"k", 0, true, "other"}, false).value().complete, "other");
  EXPECT_EQ(assembler.add({1}, {"k", 1, true, "z"}, false).value().complete,
            full_part(0).bytes + "z");
}

TEST(FragmentAssembler, AcceptsARestartOnlyIfAllowed) {
  FragmentAssembler assembler;
  ASSERT_TRUE(assembler.add({1}, full_part(0), false));
  EXPECT_FALSE(assembler.add({1}, full_part(0), false));
  EXPECT_FALSE(assembler.add({1}, full_part(5), true).value().accepted);
  EXPECT_EQ(assembler.add({1}, {"k", 0, true, "new"}, true).value().complete, "new");
}

TEST(FragmentAssembler, RejectsShortPartsAndOversizedFragments) {
  FragmentAssembler assembler;
  EXPECT_FALSE(assembler.add({1}, {"k", 0, false, "short"}, false));
  std::uint32_t parts = 0;
  while (assembler.add({2}, full_part(parts), false)) ++parts;
  EXPECT_EQ(parts, PeerLimits::kFragmentBytesMax / kFragmentPartMax);
}

}  // namespace
}  // namespace gossip
