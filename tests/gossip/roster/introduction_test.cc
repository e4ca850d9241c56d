#include "gossip/roster/introduction.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/crypto/secure_channel.h"
#include "gossip/roster/roster.h"
#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using testing::IsEmpty;
using testing::SizeIs;
using tests::kCluster;

TEST(Introduction, RoundTrips) {
  const std::vector<crdt::Record> lineage{{"r1", "entry"}, {"r2", std::string(300, '\0')}};
  const crdt::Bytes payload = introduce("muster 1.2", lineage);
  EXPECT_EQ(software_in(payload), "muster 1.2");
  EXPECT_EQ(records_in(payload), lineage);
  EXPECT_EQ(introduce("muster 1.2", {}), "muster 1.2") << "as where configurations list the peers";
  EXPECT_THAT(records_in("muster 1.2"), IsEmpty());
}

TEST(Introduction, TruncatesALongSponsorChain) {
  const std::vector<crdt::Record> lineage(20, {"r", std::string(500, 'x')});
  const crdt::Bytes payload = introduce("muster", lineage);
  EXPECT_LE(payload.size(), kHandshakePayloadBytesMax);
  EXPECT_THAT(records_in(payload), SizeIs(7));
}

TEST(Introduction, AMalformedPayloadYieldsNoRecords) {
  const crdt::Bytes payload = introduce("muster", {{"r1", "entry"}, {"r2", "another"}});
  EXPECT_THAT(records_in(payload.substr(0, payload.size() - 1)), IsEmpty());
}

TEST(Introduction, ListsSponsorsUpToAnOperatorSignedEntry) {
  const tests::Admissions world;
  Roster roster(kCluster, {verify_key_of(world.operator_seed)});
  const std::vector<crdt::Record> line{to_record(kCluster, world.joined("c", 2, "b")),
                                       to_record(kCluster, world.joined("b", 1, "a")),
                                       to_record(kCluster, world.founder())};
  for (const crdt::Record& record : line) roster.insert(record);
  roster.insert(to_record(kCluster, world.by_operator(tests::member("d", RosterState::kActive))));
  EXPECT_EQ(roster.lineage(public_key_of(tests::identity("c"))), line);
  EXPECT_THAT(roster.lineage(public_key_of(tests::identity("stranger"))), IsEmpty());
}

}  // namespace
}  // namespace gossip
