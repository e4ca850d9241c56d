// Each of the Oracle's excuses must cover what its fault has touched, and nothing else.
#include "tests/simulation/check/oracle_fixture.h"

namespace simulation::oracle_test {
namespace {

TEST_F(OracleTest, ExcusesAReusedLabelThatALostStoreHeld) {
  oracle.lost(store, {outline(store)});
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  EXPECT_EQ(check_of(verdict.failure()), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kLabelIsUnique), (CheckCount{0, 2}));
}

TEST_F(OracleTest, DetectsAReusedLabelIfTheLostStoreHeldAnotherLabel) {
  StoreView lost = store;
  lost.documents[kDocument].leaves[task() + "/core"].front().value = "2a 1790000000";
  oracle.lost(lost, {});
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  EXPECT_EQ(check_of(verdict.failure()), Check::kLabelIsUnique);
}

TEST_F(OracleTest, DetectsAReusedLabelThatWasLostInAnotherDocument) {
  StoreView lost;
  lost.documents[kOtherDocument] = store.documents[kDocument];
  oracle.lost(lost, {});
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  EXPECT_EQ(check_of(verdict.failure()), Check::kLabelIsUnique);
}

TEST_F(OracleTest, ExcusesAReusedLabelWithASharedSuffix) {
  oracle.suffix_shared('a');
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  EXPECT_EQ(check_of(verdict.failure()), std::nullopt);
}

TEST_F(OracleTest, DetectsAReusedLabelIfAnotherSuffixIsShared) {
  oracle.suffix_shared('b');
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  EXPECT_EQ(check_of(verdict.failure()), Check::kLabelIsUnique);
}

TEST_F(OracleTest, ExcusesAChangedLabelInADocumentThatLostAChange) {
  lose_a_change_to(kDocument);
  acknowledge(0, "Added *#2*");
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kLabelIsStable), (CheckCount{0, 1}));
}

TEST_F(OracleTest, DetectsAChangedLabelIfAnotherDocumentLostAChange) {
  lose_a_change_to(kOtherDocument);
  oracle.lost(store, {outline(store)});
  acknowledge(0, "Added *#2*");
  EXPECT_EQ(failed_check(), Check::kLabelIsStable);
}

TEST_F(OracleTest, ExcusesAnOmittedFieldInADocumentThatLostAChange) {
  lose_a_change_to(kDocument);
  acknowledge(3, "Changed #1");
  put(kA, 3, task() + "/status", "red");
  handled(3, {kA, {change(task() + "/status", 3, {}, "red")}}, 30);
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kCommandWritesAllItsFields), (CheckCount{0, 1}));
}

TEST_F(OracleTest, DetectsAnOmittedFieldIfAnotherDocumentLostAChange) {
  lose_a_change_to(kOtherDocument);
  acknowledge(3, "Changed #1");
  put(kA, 3, task() + "/status", "red");
  handled(3, {kA, {change(task() + "/status", 3, {}, "red")}}, 30);
  EXPECT_EQ(failed_check(), Check::kCommandWritesAllItsFields);
}

TEST_F(OracleTest, ExcusesAReusedDotInAForkedDocument) {
  affected.forked.insert(kDocument);
  EXPECT_EQ(failed_check(), std::nullopt);
  store.documents[kDocument].leaves[task() + "/text"].front().value = "another";
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kDotIsUnique), (CheckCount{0, 2}));
}

TEST_F(OracleTest, DetectsAReusedDotIfAnotherDocumentIsForked) {
  affected.forked.insert(kOtherDocument);
  EXPECT_EQ(failed_check(), std::nullopt);
  store.documents[kDocument].leaves[task() + "/text"].front().value = "another";
  EXPECT_EQ(failed_check(), Check::kDotIsUnique);
}

TEST_F(OracleTest, DetectsAnUnrequestedValueIfAnotherDocumentIsForked) {
  affected.forked.insert(kOtherDocument);
  put(kA, 3, task() + "/status", "red");
  EXPECT_EQ(failed_check(), Check::kValueWasRequested);
}

TEST_F(OracleTest, DetectsALostAcknowledgedChangeInAForkedDocument) {
  affected.forked.insert(kDocument);
  acknowledge(1, "Changed #1");
  EXPECT_EQ(failed_check(), Check::kAcknowledgedChangeIsKept);
}

TEST_F(OracleTest, DetectsADroppedValueIfAnotherDocumentWasCorrupted) {
  corrupt_a_store(kOtherDocument);
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  EXPECT_EQ(failed_check(), Check::kValueIsKeptUntilReplaced);
}

}  // namespace
}  // namespace simulation::oracle_test
