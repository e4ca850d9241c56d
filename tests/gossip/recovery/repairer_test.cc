#include "gossip/recovery/repairer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/repository/keyspace.h"
#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::SizeIs;

struct RepairerTest : testing::Test, test::ComponentRig {
  Repairer repairer{repository, repository.repairs(), peers};
};

TEST_F(RepairerTest, RequestsACorruptDocumentOncePerScanAndRestoresIt) {
  crdt::Document original;
  edit(original, "k", crdt::ReplicaId{2});
  const crdt::Fragment copy = original.fragment({});
  ASSERT_TRUE(repository.merge("k", copy));
  txn.put(crdt::keyspace::document_group("k", "p1"), "corrupt");
  ASSERT_FALSE(repository.document("k"));
  ASSERT_TRUE(repairer.unreadable("k"));

  Link& link = connect(2);
  repairer.request(link);
  repairer.request(link);
  EXPECT_THAT(sent<Want>(link), ElementsAre(Want{{{"k", {}}}, {}}));
  repairer.forget(link.id);
  repairer.request(link);
  EXPECT_THAT(sent<Want>(link), SizeIs(1));

  repairer.on_document(link, "k", &copy);
  EXPECT_FALSE(repairer.awaits(link, "k"));
  EXPECT_EQ(repository.copy_of("k").value(), original);
}

}  // namespace
}  // namespace gossip
