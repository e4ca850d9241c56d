// Each of the Oracle's checks must fail for its own violation and for no other.
#include "tests/simulation/check/oracle_fixture.h"

namespace simulation::oracle_test {
namespace {

TEST_F(OracleTest, AcceptsACorrectStore) {
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(oracle.acknowledged(), 1u);
  EXPECT_EQ(coverage.count(Check::kValueWasRequested), (CheckCount{2, 0}));
  EXPECT_EQ(coverage.count(Check::kReplyFollowsCommit), (CheckCount{1, 0}));
  EXPECT_EQ(coverage.count(Check::kRetryGetsSameReply), CheckCount{});
}

TEST_F(OracleTest, DetectsAnAcknowledgedChangeThatIsNotStored) {
  acknowledge(1, "Changed #1");
  EXPECT_EQ(failed_check(), Check::kAcknowledgedChangeIsKept);
}

TEST_F(OracleTest, ExcusesAChangeWhoseOnlyDiskWasLost) {
  acknowledge(1, "Changed #1");
  StoreView lost;
  const crdt::Record recorded = node::timeline_record(
      "channel/T1/C1", crdt::WallTime{std::chrono::seconds(kFirstSecond)}, request(1), "entry");
  lost.timeline[recorded.key] = recorded.value;
  oracle.lost(lost, {});
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(coverage.count(CoveragePoint::kWipedWithUnreplicatedChanges), 1u);
  EXPECT_EQ(coverage.count(Check::kAcknowledgedChangeIsKept), (CheckCount{0, 1}));
}

TEST_F(OracleTest, DetectsAResurrectedValue) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  handled(2, {kB, {change(task() + "/status", 1, {{kA, 3}}, "green", kB)}});
  put(kB, 1, task() + "/status", "green");
  EXPECT_EQ(failed_check(), Check::kReplacedValueStaysReplaced);
}

TEST_F(OracleTest, DetectsALostValue) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  EXPECT_EQ(failed_check(), Check::kValueIsKeptUntilReplaced);
}

TEST_F(OracleTest, DetectsAnUnrequestedValue) {
  put(kA, 3, task() + "/status", "red");
  EXPECT_EQ(failed_check(), Check::kValueWasRequested);
}

TEST_F(OracleTest, DetectsAButtonThatOverwroteANewerStatus) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}}, 20);
  put(kA, 4, task() + "/status", "green");
  oracle.pressed(1, {task().substr(2), {}});
  EXPECT_EQ(failed_check(), std::nullopt);
  oracle.pressed(2, {task().substr(2), {{kB, 7}}});
  EXPECT_EQ(failed_check(), Check::kButtonKeepsNewerStatus);
}

TEST_F(OracleTest, DetectsAButtonThatChangedAnotherTask) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  put(kA, 3, task() + "/status", "red");
  oracle.pressed(1, {"other", {}});
  EXPECT_EQ(failed_check(), Check::kButtonChangesItsOwnTask);
}

TEST_F(OracleTest, DetectsACommandThatWroteTheWrongValue) {
  acknowledge(1, "Changed #1");
  put(kA, 3, task() + "/status", "done");
  handled(1, {kA, {change(task() + "/status", 3, {}, "done")}}, 10);
  EXPECT_EQ(failed_check(), Check::kCommandWritesOnlyItsFields);
}

TEST_F(OracleTest, DetectsAPartlyAppliedCommand) {
  acknowledge(3, "Changed #1");
  put(kA, 3, task() + "/status", "red");
  handled(3, {kA, {change(task() + "/status", 3, {}, "red")}}, 30);
  EXPECT_EQ(failed_check(), Check::kCommandWritesAllItsFields);
}

// Another request had already written the omitted value.
TEST_F(OracleTest, AllowsOmittingAValueThatIsAlreadySet) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  acknowledge(3, "Changed #1");
  put(kA, 4, task() + "/who/U2", "1");
  handled(3, {kA, {change(task() + "/who/U2", 4, {}, "1")}}, 30);
  EXPECT_EQ(failed_check(), std::nullopt);
}

TEST_F(OracleTest, DetectsARetryWithADifferentAnswer) {
  acknowledge(0, "Added *#1*");
  acknowledge(0, "Added *#1* disk full");
  EXPECT_EQ(failed_check(), Check::kRetryGetsSameReply);
}

TEST_F(OracleTest, AllowsADifferentAnswerAfterAStoreWasLost) {
  acknowledge(0, "Added *#1*");
  oracle.answered(1s, 0, 0, 1, promises[0], R"({"text":"Added *#1* again"})", kept);
  EXPECT_EQ(failed_check(), std::nullopt);
  oracle.answered(1s, 0, 0, 1, promises[0], R"({"text":"Added *#1* once more"})", kept);
  EXPECT_EQ(failed_check(), Check::kRetryGetsSameReply);
}

// Each peer has its own answer, and a retry may get either.
TEST_F(OracleTest, AllowsADifferentAnswerIfTwoPeersHandledTheRequest) {
  acknowledge(0, "Added *#1*");
  acknowledge(0, "Added *#1* disk full");
  handled(0, {kB, {}});
  EXPECT_EQ(failed_check(), std::nullopt);
}

TEST_F(OracleTest, DetectsARequestThatOverwroteItsOwnWrite) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}}, 20);
  handled(1, {kB, {change(task() + "/status", 1, {{kA, 4}}, "red", kB)}}, 10);
  put(kB, 1, task() + "/status", "red");
  EXPECT_EQ(failed_check(), Check::kRequestIsAppliedOnce);
}

TEST_F(OracleTest, DetectsADelayedRequestThatOverwroteANewerOne) {
  handled(2, {kA, {change(task() + "/status", 3, {}, "green")}}, 20);
  handled(1, {kA, {change(task() + "/status", 4, {{kA, 3}}, "red")}}, 10);
  put(kA, 4, task() + "/status", "red");
  EXPECT_EQ(failed_check(), Check::kLaterRequestWins);
}

TEST_F(OracleTest, DetectsATaskWithoutAnExistenceMarker) {
  store.documents[slack::fake::SlackWorkspace::document_key("C1")].leaves.erase(task() + "/core");
  EXPECT_EQ(failed_check(), Check::kTaskIsComplete);
}

TEST_F(OracleTest, DetectsATaskAddedTwice) {
  put(kA, 3, "t/other/core", "2 a 0 1 U1");
  put(kA, 4, "t/other/text", "disk full");
  EXPECT_EQ(failed_check(), Check::kRequestIsAppliedOnce);
}

TEST_F(OracleTest, CountsAndExcusesAChangeOfTwoTasksThatShareANumber) {
  for (const std::string other : {"t/other", "t/third"}) {
    const std::uint64_t counter = other == "t/other" ? 3 : 5;
    put(kA, counter, other + "/core", "2 a 0 1 U1");
    put(kA, counter + 1, other + "/text", "a text that replaced another");
  }
  oracle.check_store(1s, 0, store, 2);
  EXPECT_FALSE(verdict.failure());
  EXPECT_EQ(coverage.count(CoveragePoint::kBareNumberChangedTwoTasks), 1u);
}

TEST_F(OracleTest, DetectsTwoTimelineRecordsOfARequestThatWasSignedOnce) {
  handled(0, {kB, {}}, 1);
  EXPECT_EQ(failed_check(), Check::kRequestIsAppliedOnce);
}

TEST_F(OracleTest, DetectsAReusedDot) {
  EXPECT_EQ(failed_check(), std::nullopt);
  DocumentView& document = store.documents[slack::fake::SlackWorkspace::document_key("C1")];
  document.leaves[task() + "/text"].front().value = "another";
  EXPECT_EQ(failed_check(), Check::kDotIsUnique);
}

TEST_F(OracleTest, DetectsAVectorWithMoreEntriesThanReplicas) {
  DocumentView& document = store.documents[slack::fake::SlackWorkspace::document_key("C1")];
  document.version.advance(kB, 1);
  document.version.advance({3}, 1);
  EXPECT_EQ(failed_check(), Check::kVersionVectorIsBounded);
}

TEST_F(OracleTest, DetectsAPeerThatDeniesATaskItHasShown) {
  acknowledge(0, "Added *#1*");
  promises[1] = oracle.sent(1, 0, 0, kFirstSecond);
  acknowledge(1, "There is no task #1 in this channel.");
  EXPECT_EQ(failed_check(), Check::kReadsAreMonotonic);
}

TEST_F(OracleTest, DetectsAClarifyingButtonThatRepeatsTheCommand) {
  const auto question = [](const std::string& offer) {
    return R"(2 tasks are numbered 1.","blocks":[{"elements":[{"value":"{\"run\":\")" + offer +
           R"(\"}"}]}],"response_type":"ephemeral)";
  };
  acknowledge(1, question("1a !red"));
  EXPECT_EQ(failed_check(), std::nullopt);
  acknowledge(1, question("#1 !red"));
  EXPECT_EQ(failed_check(), Check::kQuestionOffersOtherCommands);
}

TEST_F(OracleTest, DetectsAnAnswerBeforeTheCommit) {
  kept.here = false;
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(failed_check(), Check::kReplyFollowsCommit);
}

TEST_F(OracleTest, DetectsAPeerThatLacksAFullyAcknowledgedChange) {
  kept.missing = 2;
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(failed_check(), Check::kEarlyReplyIsReplicated);
}

TEST_F(OracleTest, DetectsAChangeByAnAmbiguousNumber) {
  promises[1].needs_clarification = true;
  acknowledge(1, "Changed #1");
  EXPECT_EQ(failed_check(), Check::kAmbiguousNumberGetsQuestion);
}

TEST_F(OracleTest, TracksAmbiguousNumbers) {
  acknowledge(0, "Added *#1a*");
  EXPECT_EQ(oracle.ambiguous_number(1), std::nullopt);
  acknowledge(2, "Added *#1b*");
  EXPECT_EQ(oracle.ambiguous_number(1), 1u);
  EXPECT_EQ(oracle.ambiguous_number(0), std::nullopt);
}

TEST_F(OracleTest, DetectsTwoTasksWithOneLabel) {
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.check_store(1s, 0, store, 2);
  ASSERT_TRUE(verdict.failure());
  EXPECT_EQ(check_of(verdict.failure()), Check::kLabelIsUnique);
}

TEST_F(OracleTest, DetectsAShownLabelThatNamesNoTask) {
  acknowledge(0, "Added *#2*");
  EXPECT_EQ(failed_check(), Check::kLabelIsStable);
}

TEST_F(OracleTest, ExcusesOnlyTheUnreplicatedDataOfALostDisk) {
  oracle.lost(store, {outline(store)});
  put(kA, 3, task() + "/status", "red");  // No command requested this.
  EXPECT_EQ(failed_check(), Check::kValueWasRequested);
}

TEST_F(OracleTest, ExcusesAValueWhoseRecordOnlyTheLostDiskHad) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  StoreView without_records = store;
  without_records.requests.clear();
  oracle.lost(store, {outline(without_records)});
  store = without_records;
  EXPECT_EQ(failed_check(), std::nullopt);
}

TEST_F(OracleTest, ExcusesAnOverwriteWhoseRecordOnlyTheLostDiskHad) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kA, 4, task() + "/status", "green");
  const StoreView without_record = store;
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}});
  oracle.lost(store, {outline(without_record)});
  store = without_record;
  EXPECT_EQ(failed_check(), std::nullopt);
}

// The store that created dot 3 was repaired, and its peers never saw that dot.
TEST_F(OracleTest, AcceptsAValueRewrittenByARepair) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kB, 1, task() + "/status", "red");
  store.documents.begin()->second.leaves.at(task() + "/status").back().origin.request = request(1);
  EXPECT_EQ(failed_check(), std::nullopt);
}

TEST_F(OracleTest, DetectsAnUnrequestedValueAfterARepair) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kB, 1, task() + "/status", "green");
  store.documents.begin()->second.leaves.at(task() + "/status").back().origin.request = request(1);
  EXPECT_EQ(failed_check(), Check::kValueWasRequested);
}

TEST_F(OracleTest, DetectsALostValueThatTheRepairedVectorCovers) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  store.documents.begin()->second.version.advance(kA, 3);
  EXPECT_EQ(failed_check(), Check::kValueIsKeptUntilReplaced);
}

// The first handling of a request was replaced. The second handling, on another peer, is a sibling
// of the replacement.
TEST_F(OracleTest, DetectsALateRetryThatHidesALaterChange) {
  static_cast<void>(oracle.sent(1, 1, 0, kFirstSecond + 70));  // The retry is signed again.
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  handled(1, {kB, {change(task() + "/status", 1, {}, "red", kB)}}, 70);
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}});
  put(kB, 1, task() + "/status", "red");
  put(kA, 4, task() + "/status", "green");
  crdt::Leaf& green = store.documents.begin()->second.leaves.at(task() + "/status").back();
  green.origin.request = request(2);
  const std::string key = slack::fake::SlackWorkspace::document_key("C1");
  shown[{key, task() + "/status"}] = {kA, 4};
  EXPECT_EQ(failed_check(), std::nullopt);
  shown[{key, task() + "/status"}] = {kB, 1};
  EXPECT_EQ(failed_check(), Check::kRetryHidesNoLaterChange);
}

// A user who had seen the original wrote the same value again, so nothing is hidden.
TEST_F(OracleTest, AllowsALateRetryWithTheCurrentValue) {
  static_cast<void>(oracle.sent(1, 1, 0, kFirstSecond + 70));  // The retry is signed again.
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  handled(1, {kB, {change(task() + "/status", 1, {}, "red", kB)}}, 70);
  handled(3, {kA, {change(task() + "/status", 4, {{kA, 3}}, "red")}});
  put(kB, 1, task() + "/status", "red");
  put(kA, 4, task() + "/status", "red");
  store.documents.begin()->second.leaves.at(task() + "/status").back().origin.request = request(3);
  shown[{slack::fake::SlackWorkspace::document_key("C1"), task() + "/status"}] = {kB, 1};
  EXPECT_EQ(failed_check(), std::nullopt);
}

TEST_F(OracleTest, DetectsAPeerThatShowsFewerTasksThanBefore) {
  acknowledge(1, "*3 tasks* of 12");
  promises[1] = oracle.sent(1, 0, 0, kFirstSecond);
  acknowledge(1, "*3 tasks* of 11");
  EXPECT_EQ(failed_check(), Check::kReadsAreMonotonic);
}

TEST_F(OracleTest, AllowsFewerTasksAfterAStoreWasLost) {
  acknowledge(1, "*3 tasks* of 12");
  promises[1] = oracle.sent(1, 0, 1, kFirstSecond);
  oracle.answered(1s, 1, 0, 1, promises[1], "*0 tasks* of 0", kept);
  EXPECT_EQ(failed_check(), std::nullopt);
}

}  // namespace
}  // namespace simulation::oracle_test
