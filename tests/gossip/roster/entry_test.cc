#include "gossip/roster/entry.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using testing::HasSubstr;
using tests::Admissions;
using tests::kCluster;

std::string fault_of(const crdt::Record& record, const std::string& cluster = kCluster) {
  const auto entry = read_entry(cluster, record);
  return entry ? "" : entry.error().message;
}

TEST(RosterEntry, RoundTripsThroughItsRecord) {
  const Admissions world;
  for (const RosterEntry& entry : {world.founder(), world.joined("b", 1), world.self("a", 2)}) {
    const auto read = read_entry(kCluster, to_record(kCluster, entry));
    ASSERT_TRUE(read.has_value()) << read.error().message;
    EXPECT_EQ(*read, entry);
  }
}

TEST(RosterEntry, RefusesAnEntryOfAnotherClusterAndNamesIt) {
  const Admissions world;
  EXPECT_THAT(fault_of(to_record("other", world.founder())), HasSubstr("another cluster, other"));
}

TEST(RosterEntry, WithASignatureOfAnotherKeyIsRefused) {
  const Admissions world;
  RosterEntry entry = world.founder();
  std::get<OperatorProof>(entry.proof).key = verify_key_of(tests::seed(99));
  EXPECT_THAT(fault_of(to_record(kCluster, entry)), HasSubstr("operator's signature is wrong"));
}

TEST(RosterEntry, RefusesAnEntryThatWasAlteredInTransit) {
  const Admissions world;
  RosterEntry entry = world.joined("b", 1);
  entry.member.address = "evil:7100";
  EXPECT_THAT(fault_of(to_record(kCluster, entry)), HasSubstr("not signed with its token"));
  entry = world.self("a", 2);
  entry.member.address = "evil:7100";
  EXPECT_THAT(fault_of(to_record(kCluster, entry)), HasSubstr("own signature is wrong"));
}

// A hostile member has a token and sponsors itself. If it could register another node's key under a
// name of its choice, an operator who removed that name would remove the other node.
TEST(RosterEntry, RefusesAJoinEntryThatClaimsAnotherNodesKey) {
  const Admissions world;
  Member member = tests::member("m", RosterState::kJoining);
  member.suffix = 'b';
  ASSERT_EQ(fault_of(to_record(kCluster, world.joined(member, 1))), "");
  const Member victim = tests::member("b", RosterState::kJoining);
  member.node_key = victim.node_key;
  EXPECT_THAT(fault_of(to_record(kCluster, world.joined(member, 1))), HasSubstr("the peer's key"));
  member.signing_key = victim.signing_key;
  EXPECT_THAT(fault_of(to_record(kCluster, world.joined(member, 1))), HasSubstr("the peer's key"));
}

TEST(RosterEntry, RefusesAJoinEntryThatExceedsItsPermit) {
  const Admissions world;
  Member member = tests::member("b", RosterState::kActive);
  EXPECT_THAT(fault_of(to_record(kCluster, world.joined(member, 1))),
              HasSubstr("more than its token allows"));
  member = tests::member("b", RosterState::kJoining);
  member.suffix = 'x';
  EXPECT_THAT(fault_of(to_record(kCluster, world.joined(member, 1))),
              HasSubstr("more than its token allows"));
}

TEST(RosterEntry, RefusesASelfSignedRemoval) {
  const Member member = tests::member("a", RosterState::kRemoved);
  EXPECT_THAT(fault_of(to_record(kCluster, sign_as_self(kCluster, member, tests::identity("a")))),
              HasSubstr("only an operator can remove"));
}

TEST(RosterEntry, RefusesAnEntryUnderTheWrongRecordKey) {
  const Admissions world;
  crdt::Record record = to_record(kCluster, world.founder());
  record.key.back() = static_cast<char>(record.key.back() ^ 1);
  EXPECT_THAT(fault_of(record), HasSubstr("encoding is not canonical"));
}

RC_GTEST_PROP(RosterEntryLaw, RefusesAnyAlteredOrTruncatedRecord, ()) {
  const Admissions world;
  crdt::Record record = to_record(kCluster, world.joined("b", 1));
  const auto at = *rc::gen::inRange<std::size_t>(0, record.value.size());
  const auto bits = *rc::gen::inRange(1, 256);
  record.value[at] = static_cast<char>(record.value[at] ^ bits);
  RC_ASSERT(!read_entry(kCluster, record));
  record.value.resize(at);
  RC_ASSERT(!read_entry(kCluster, record));
}

}  // namespace
}  // namespace gossip
