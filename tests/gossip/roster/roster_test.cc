#include "gossip/roster/roster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using tests::Admissions;
using tests::kCluster;
using tests::member;

const PublicKey kA = public_key_of(tests::identity("a"));
const PublicKey kB = public_key_of(tests::identity("b"));
const PublicKey kC = public_key_of(tests::identity("c"));

Roster roster_of(const std::vector<RosterEntry>& entries, const Admissions& world = {}) {
  Roster roster(kCluster, {verify_key_of(world.operator_seed)});
  for (const RosterEntry& entry : entries) {
    const crdt::Record record = to_record(kCluster, entry);
    EXPECT_EQ(roster.validate(record), std::nullopt);
    roster.insert(record);
  }
  return roster;
}

RosterState state_of(const Roster& roster, const PublicKey& key) {
  const RosterStatus* status = roster.find(key);
  EXPECT_NE(status, nullptr);
  return status == nullptr ? RosterState::kRemoved : status->member.state;
}

TEST(Roster, AdmitsOperatorSignedAndSponsoredMembers) {
  const Admissions world;
  const Roster roster = roster_of({world.founder(), world.joined("b", 1)});
  EXPECT_EQ(state_of(roster, kA), RosterState::kActive);
  EXPECT_EQ(state_of(roster, kB), RosterState::kJoining);
  EXPECT_THAT(roster.find(kA)->signed_by, HasSubstr("operator"));
  EXPECT_THAT(roster.find(kB)->signed_by, HasSubstr("sponsor"));
}

TEST(Roster, RefusesEntriesOfAnUnknownOperator) {
  Admissions outsider;
  outsider.operator_seed = tests::seed(7);
  const Roster roster = roster_of({});
  EXPECT_THAT(*roster.validate(to_record(kCluster, outsider.founder())),
              HasSubstr("is not an operator of this cluster"));
  EXPECT_THAT(*roster.validate(to_record(kCluster, outsider.joined("b", 1))),
              HasSubstr("who is not an operator of this cluster"));
}

TEST(Roster, LetsEveryOtherKindOfRecordPass) {
  EXPECT_EQ(roster_of({}).validate(crdt::Record{"tX", "anything"}), std::nullopt);
}

TEST(Roster, WaitsForASponsorThatItDoesNotKnowYet) {
  const Admissions world;
  Roster roster = roster_of({world.joined("b", 1)});
  EXPECT_EQ(roster.find(kB), nullptr);
  EXPECT_THAT(roster.waiting(), ElementsAre("b"));
  roster.insert(to_record(kCluster, world.founder()));
  EXPECT_EQ(state_of(roster, kB), RosterState::kJoining);
  EXPECT_THAT(roster.waiting(), IsEmpty());
}

// Otherwise the holder of an expired token could admit itself.
TEST(Roster, AJoinerIsNotItsOwnSponsor) {
  const Admissions world;
  const Roster roster = roster_of({world.founder(), world.joined("b", 1, "b")});
  EXPECT_EQ(roster.find(kB), nullptr);
}

TEST(Roster, LineageReachesAnOperatorDespiteASponsorCycle) {
  const Admissions world;
  for (const std::uint8_t again : {3, 4, 5, 6}) {  // Varies which of b's two entries sorts last.
    const Roster roster = roster_of({world.founder(), world.joined("b", 1),
                                     world.joined("c", 2, "b"), world.joined("b", again, "c")});
    Roster shown(kCluster, {verify_key_of(world.operator_seed)});
    for (const crdt::Record& record : roster.lineage(kB)) shown.insert(record);
    EXPECT_NE(shown.find(kB), nullptr);
  }
}

TEST(Roster, ANodeMayMoveAndBecomeActiveByItself) {
  const Admissions world;
  Member moved = world.joined("b", 1).member;
  moved.version = 2;
  moved.state = RosterState::kActive;
  moved.address = "elsewhere:1";
  const Roster roster = roster_of(
      {world.founder(), world.joined("b", 1), sign_as_self(kCluster, moved, tests::identity("b"))});
  EXPECT_EQ(roster.find(kB)->member.address, "elsewhere:1");
  EXPECT_EQ(state_of(roster, kB), RosterState::kActive);
}

// After the maximum version, an operator could not sign a later entry.
TEST(Roster, ANodeCannotSkipOrExhaustItsEntryVersions) {
  const Admissions world;
  Roster roster = roster_of({world.founder(), world.self("a", 3)});
  EXPECT_EQ(roster.find(kA)->member.version, 1U);
  roster.insert(to_record(kCluster, world.self("a", 2)));
  EXPECT_EQ(roster.find(kA)->member.version, 3U);
  EXPECT_THAT(roster.validate(to_record(kCluster, world.self("a", kSelfVersionMax + 1))),
              testing::Optional(HasSubstr("version is too high")));
  EXPECT_EQ(roster.validate(to_record(kCluster, world.by_operator(member("a", RosterState::kActive,
                                                                         kSelfVersionMax + 1)))),
            std::nullopt);
}

TEST(Roster, FlagsAnAddressThatTwoNodesHave) {
  const Admissions world;
  Member twin = member("b", RosterState::kActive);
  twin.address = "a:7100";
  const Roster roster = roster_of({world.founder(), world.by_operator(twin)});
  EXPECT_THAT(roster.find(kA)->flags, ElementsAre(RosterFlag::kSharedAddress));
}

TEST(Roster, ANodeCannotRenameItself) {
  const Admissions world;
  Member renamed = member("a", RosterState::kActive, 2);
  renamed.name = "b";
  const Roster roster =
      roster_of({world.founder(), sign_as_self(kCluster, renamed, tests::identity("a"))});
  EXPECT_EQ(roster.find(kA)->member.name, "a");
}

TEST(Roster, ANodeMayNotTakeAnotherNameWithItsOwnToken) {
  const Admissions world;
  Member renamed = world.joined("b", 1).member;
  renamed.name = "a";
  const Roster roster =
      roster_of({world.founder(), world.joined("b", 1), world.joined_as("b", renamed, 1, "b")});
  EXPECT_EQ(roster.find(kB)->member.name, "b");
}

TEST(Roster, ARemovedNodeCannotSponsorANewKeyWithItsOwnToken) {
  const Admissions world;
  Member gone = world.joined("b", 1).member;
  gone.state = RosterState::kRemoved;
  gone.version = 2;
  const Roster roster = roster_of({world.founder(), world.joined("b", 1), world.joined("d", 2, "b"),
                                   world.by_operator(gone), world.joined("c", 1, "b")});
  EXPECT_EQ(roster.find(public_key_of(tests::identity("c"))), nullptr);
  EXPECT_NE(roster.find(public_key_of(tests::identity("d"))), nullptr);  // Sponsored by b.
}

TEST(Roster, ASelfSignedEntryDoesNotAdmitItsNode) {
  const Admissions world;
  EXPECT_EQ(roster_of({world.founder(), world.self("c", 5)}).find(kC), nullptr);
}

TEST(Roster, RemovedAbsorbsLaterVersions) {
  const Admissions world;
  const Roster roster =
      roster_of({world.founder(), world.by_operator(member("a", RosterState::kRemoved, 2)),
                 world.self("a", 1'000'000)});
  EXPECT_TRUE(roster.removed(kA));
}

TEST(Roster, FlagsTwoEntriesOfOneVersionUntilALaterOneSettlesThem) {
  const Admissions world;
  Member here = member("a", RosterState::kActive, 2);
  here.address = "here:1";
  Member there = here;
  there.address = "there:1";
  Roster roster = roster_of({world.founder(), world.by_operator(here), world.by_operator(there)});
  EXPECT_THAT(roster.find(kA)->flags, ElementsAre(RosterFlag::kVersionConflict));
  EXPECT_THAT(describe(RosterFlag::kVersionConflict, roster.find(kA)->member),
              HasSubstr("version 2"));
  here.version = 3;
  roster.insert(to_record(kCluster, world.by_operator(here)));
  EXPECT_THAT(roster.find(kA)->flags, IsEmpty());
  EXPECT_EQ(roster.find(kA)->member.address, "here:1");
}

TEST(Roster, TwoKeysUnderOneTokenBothStayFlaggedUntilOneIsRemoved) {
  const Admissions world;
  Roster roster = roster_of({world.founder(), world.joined("b", 1), world.joined("c", 1)});
  EXPECT_THAT(roster.find(kB)->flags, Contains(RosterFlag::kSharedToken));
  EXPECT_THAT(roster.find(kC)->flags, Contains(RosterFlag::kSharedToken));
  EXPECT_THAT(roster.joined_with(world.permit(1).id), SizeIs(2));
  Member gone = roster.find(kC)->member;
  gone.state = RosterState::kRemoved;
  gone.version = 2;
  roster.insert(to_record(kCluster, world.by_operator(gone)));
  EXPECT_THAT(roster.find(kB)->flags, IsEmpty());
}

TEST(Roster, KeepsTheMembersThatARemovedSponsorAdmitted) {
  const Admissions world;
  const Roster roster = roster_of({world.founder(), world.joined("b", 1),
                                   world.by_operator(member("a", RosterState::kRemoved, 2))});
  EXPECT_EQ(state_of(roster, kB), RosterState::kJoining);
}

// Otherwise a removed node could use its key and an expired, unused token to rejoin under another
// name.
TEST(Roster, ARemovedSponsorsSignatureExpiresWithTheToken) {
  const Admissions world;
  Roster roster = roster_of({world.founder(), world.joined("b", 1), world.joined("c", 2, "b")});
  EXPECT_TRUE(roster.admission_valid(kC, tests::wall(2000))) << "it joined when the token was good";
  roster.insert(to_record(kCluster, world.by_operator(member("b", RosterState::kRemoved, 2))));
  EXPECT_TRUE(roster.admission_valid(kC, tests::wall(999)));
  EXPECT_FALSE(roster.admission_valid(kC, tests::wall(1000)));
}

// Peers receive entries in arbitrary order.
RC_GTEST_PROP(RosterLaw, MembersDoNotDependOnTheOrderOfEntries, ()) {
  const Admissions world;
  std::vector<RosterEntry> entries = {world.founder(), world.joined("b", 1),
                                      world.joined("c", 2, "b"), world.joined("d", 1, "c")};
  for (const char* name : {"a", "b", "c", "d", "e"}) {
    for (std::uint64_t version = 1; version < 4; ++version) {
      const auto state = static_cast<RosterState>(*rc::gen::inRange(0, 4));
      const Member about = member(name, state, version);
      const bool by_operator = *rc::gen::arbitrary<bool>() || state == RosterState::kRemoved;
      entries.push_back(by_operator ? world.by_operator(about) : world.self(name, version));
    }
  }
  entries.resize(*rc::gen::inRange<std::size_t>(0, entries.size() + 1));
  Roster forth(kCluster, {verify_key_of(world.operator_seed)});
  for (const auto& entry : entries) forth.insert(to_record(kCluster, entry));
  for (std::size_t i = entries.size(); i > 1; --i) {
    std::swap(entries[i - 1], entries[*rc::gen::inRange<std::size_t>(0, i)]);
  }
  Roster back(kCluster, {verify_key_of(world.operator_seed)});
  for (const auto& entry : entries) back.insert(to_record(kCluster, entry));
  RC_ASSERT(forth.members() == back.members());
}

}  // namespace
}  // namespace gossip
