#include "simulation/replication/loss_tracker.h"

#include <gtest/gtest.h>

#include "crdt/repository/keyspace.h"

namespace simulation {
namespace {

TEST(LossTracker, CountsADocumentAsLostOnlyIfNoOtherStoreHasAllOfItsChanges) {
  StoreView view;
  std::vector<Outline> others(2);
  for (const char* key : {"spread", "alone"}) {
    view.documents[key].version.advance({1}, 2);
    view.documents[key].version.advance({2}, 1);
    others[0].versions[key].advance({1}, 2);
  }
  others[1].versions["spread"].advance({2}, 1);
  LossTracker losses;
  losses.store_lost(view, others);
  EXPECT_EQ(losses.documents().lost, AffectedDocuments::Keys{"alone"});
}

TEST(LossTracker, AttributesACorruptRowToItsDocumentAndItsNode) {
  LossTracker losses;
  losses.row_corrupted(1, crdt::keyspace::document_header("channel/T1/C1"));
  losses.row_corrupted(2, crdt::keyspace::log(7));
  EXPECT_EQ(losses.documents().corrupted, AffectedDocuments::Keys{"channel/T1/C1"});
  EXPECT_FALSE(losses.is_corrupted(0));
  EXPECT_TRUE(losses.is_corrupted(1));
  EXPECT_FALSE(losses.is_unreliable(1));
  EXPECT_TRUE(losses.is_unreliable(2));
}

}  // namespace
}  // namespace simulation
