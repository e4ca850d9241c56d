#include "gossip/roster/suffixes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using testing::HasSubstr;
using testing::Optional;
using tests::Admissions;
using tests::kCluster;
using tests::wall;

// A cluster of "a" alone.
struct SuffixWorld {
  Admissions membership;
  Roster roster{kCluster, {verify_key_of(membership.operator_seed)}};

  SuffixWorld() { roster.insert(to_record(kCluster, membership.founder())); }

  // Issues a token with a free suffix, as `muster invite` does.
  char invite(std::uint8_t token) {
    const char suffix = free_suffix(roster, wall(0));
    roster.insert(to_record(kCluster, membership.permit(token, suffix)));
    return suffix;
  }
};

TEST(Suffixes, OutstandingTokensGetDifferentSuffixes) {
  SuffixWorld world;
  EXPECT_EQ(world.invite(1), 'b');
  EXPECT_EQ(world.invite(2), 'c');
  EXPECT_EQ(world.invite(3), 'd');
}

TEST(Suffixes, AnExpiredOrWithdrawnTokenFreesItsSuffix) {
  SuffixWorld world;
  world.invite(1);
  world.invite(2);
  EXPECT_EQ(free_suffix(world.roster, wall(1000)), 'b');
  const TokenId id = world.membership.permit(1).id;
  world.roster.insert(to_record(kCluster, withdraw(kCluster, world.membership.operator_seed, id)));
  EXPECT_EQ(free_suffix(world.roster, wall(0)), 'b');
}

TEST(Suffixes, BelongToAMemberOrAnOutstandingToken) {
  SuffixWorld world;
  world.invite(1);
  EXPECT_THAT(suffix_owner(world.roster, 'a', wall(0)), Optional(HasSubstr("a")));
  EXPECT_THAT(suffix_owner(world.roster, 'b', wall(0)), Optional(HasSubstr("token 01010101")));
  EXPECT_EQ(suffix_owner(world.roster, 'c', wall(0)), std::nullopt);
  EXPECT_EQ(member_with_suffix(world.roster, 'b'), std::nullopt);
  world.roster.insert(to_record(kCluster, world.membership.joined("b", 1)));
  EXPECT_EQ(member_with_suffix(world.roster, 'b'), "b");
}

// Users have seen the removed node's task labels, but reusing its suffix is better than sharing a
// member's.
TEST(Suffixes, ARemovedNodesSuffixIsReusedOnlyWhenAllOthersAreTaken) {
  SuffixWorld world;
  Member gone = tests::member("b", RosterState::kRemoved);
  world.roster.insert(to_record(kCluster, world.membership.by_operator(gone)));
  std::set<char> given;
  for (std::uint8_t token = 1; token <= 24; ++token) given.insert(world.invite(token));
  EXPECT_EQ(given.size(), 24U);
  EXPECT_FALSE(given.contains('b'));
  EXPECT_EQ(world.invite(25), 'b')
      << "and not a, which is a member's, so that the token is refused";
  EXPECT_EQ(member_with_suffix(world.roster, 'b'), std::nullopt);
}

TEST(Suffixes, AreSharedIfThereAreMoreNodesThanSuffixes) {
  SuffixWorld world;
  for (std::uint8_t token = 1; token <= 25; ++token) world.invite(token);
  EXPECT_EQ(suffix_owner(world.roster, 'a', wall(0)), std::nullopt);
  EXPECT_EQ(world.invite(26), 'a');
}

}  // namespace
}  // namespace gossip
