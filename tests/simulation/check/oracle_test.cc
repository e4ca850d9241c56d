// Each of the Oracle's checks must fail for its own violation and for no other.
#include "simulation/check/oracle.h"

#include <gtest/gtest.h>

#include "node/state/records.h"
#include "slack/fake/workspace.h"
#include "slack/incident/model/tasks.h"

namespace {

using namespace simulation;
using slack::incident::Detail;
using slack::incident::FieldChange;

constexpr crdt::ReplicaId kA{1};
constexpr crdt::ReplicaId kB{2};
constexpr std::int64_t kFirstSecond = 1'790'000'000;

Outline outline(const StoreView& view) {
  Outline seen;
  for (const auto& [request, count] : view.timeline_counts())
    seen.timeline_requests.insert(request);
  for (const auto& [key, value] : view.requests) seen.requests.insert(key);
  for (const auto& [key, document] : view.documents) seen.versions.emplace(key, document.version);
  return seen;
}

Command typed(std::uint64_t trigger, const std::string& text) {
  return {1s, trigger, "U1", "C1", text, {Delivery{}}, {}};
}

class OracleTest : public testing::Test {
 protected:
  OracleTest() {
    for (std::size_t i = 0; i < plan.commands.size(); ++i) {
      promises.push_back(oracle.sent(i, 0, 0, kFirstSecond + 10 * static_cast<std::int64_t>(i)));
    }
    put(kA, 1, task() + "/core", "1a 1790000000");
    put(kA, 2, task() + "/text", "disk full");
    handled(0, {kA, {change(task() + "/core", 1), change(task() + "/text", 2, {}, "disk full")}});
  }

  static std::string task() { return "t/" + slack::incident::task_id(request(0)); }
  static crdt::RequestId request(std::size_t command) {
    return slack::fake::SlackWorkspace::request_id(command + 1);
  }

  static FieldChange change(const std::string& path, std::uint64_t counter,
                            const std::vector<crdt::Dot>& replaced = {},
                            const std::string& value = "", crdt::ReplicaId by = kA) {
    FieldChange made{path, {}, value, {by, counter}};
    for (const crdt::Dot& dot : replaced) made.old_values.push_back({"", "U1", dot});
    return made;
  }

  void put(crdt::ReplicaId by, std::uint64_t counter, const std::string& path,
           const std::string& value) {
    DocumentView& document = store.documents[slack::fake::SlackWorkspace::document_key("C1")];
    document.leaves[path].push_back({path, {by, counter}, {}, {}, value});
    document.version.advance(by, std::max(counter, document.version.of(by)));
  }

  // Adds the records that a replica writes when it handles the command.
  void handled(std::size_t command, std::pair<crdt::ReplicaId, std::vector<FieldChange>> made,
               std::int64_t second = 0) {
    const crdt::WallTime at{std::chrono::seconds(kFirstSecond + second)};
    const crdt::Record recorded =
        node::timeline_record("channel/T1/C1", at, request(command), "entry");
    store.timeline[recorded.key] = recorded.value;
    const Detail detail{request(command), made.first, std::move(made.second)};
    const crdt::Record record =
        node::request_record(made.first, ++events, {"answer", slack::incident::encode(detail)});
    store.requests[record.key] = record.value;
  }

  void acknowledge(std::size_t command, const std::string& text) {
    oracle.answered(1s, command, 0, 0, promises[command], R"({"text":")" + text + R"("})", kept);
  }

  std::string property() {
    oracle.check_store(1s, 0, store, 2);
    oracle.check_converged(1s, store, shown, {});
    return verdict.failure() ? verdict.failure()->property : "";
  }

  // Adds a fault that corrupts a store.
  void corrupt_a_store() { plan.faults.push_back({FaultKind::kCorruptStore, 1s, 1s, {0}}); }

  Plan plan{{},
            {typed(1, "add disk full"), typed(2, "1 !red"), typed(3, "1 !green"),
             typed(4, "1 <@U2> !red")},
            {}};
  Coverage coverage;
  Verdict verdict;
  Oracle oracle{plan, coverage, verdict};
  std::vector<Oracle::Expectation> promises;
  Oracle::StoredAt kept;
  VisibleValues shown;
  StoreView store;
  std::uint64_t events = 0;
};

TEST_F(OracleTest, AcceptsACorrectStore) {
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(property(), "");
  EXPECT_EQ(oracle.acknowledged(), 1u);
}

TEST_F(OracleTest, DetectsAnAcknowledgedChangeThatIsNotStored) {
  acknowledge(1, "Changed #1");
  EXPECT_EQ(property(), "no acknowledged change is lost");
}

TEST_F(OracleTest, ExcusesAChangeWhoseOnlyDiskWasLost) {
  acknowledge(1, "Changed #1");
  StoreView lost;
  const crdt::Record recorded = node::timeline_record(
      "channel/T1/C1", crdt::WallTime{std::chrono::seconds(kFirstSecond)}, request(1), "entry");
  lost.timeline[recorded.key] = recorded.value;
  oracle.lost(lost, {});
  EXPECT_EQ(property(), "");
  EXPECT_EQ(coverage.count(Mark::kWipedWithUnreplicatedChanges), 1u);
}

TEST_F(OracleTest, DetectsAResurrectedValue) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  handled(2, {kB, {change(task() + "/status", 1, {{kA, 3}}, "green", kB)}});
  put(kB, 1, task() + "/status", "green");
  EXPECT_EQ(property(), "nothing replaced comes back");
}

TEST_F(OracleTest, DetectsALostValue) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  EXPECT_EQ(property(), "no change is lost unless a later one saw it");
}

TEST_F(OracleTest, DetectsAnUnrequestedValue) {
  put(kA, 3, task() + "/status", "red");
  EXPECT_EQ(property(), "every value was asked for");
}

TEST_F(OracleTest, DetectsAButtonThatOverwroteANewerStatus) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}}, 20);
  put(kA, 4, task() + "/status", "green");
  oracle.pressed(1, {task().substr(2), {}});
  EXPECT_EQ(property(), "");
  oracle.pressed(2, {task().substr(2), {{kB, 7}}});
  EXPECT_EQ(property(), "a button changes no status that it never showed");
}

TEST_F(OracleTest, DetectsAButtonThatChangedAnotherTask) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  put(kA, 3, task() + "/status", "red");
  oracle.pressed(1, {"other", {}});
  EXPECT_EQ(property(), "a button means the task that it stands beside");
}

TEST_F(OracleTest, DetectsACommandThatWroteTheWrongValue) {
  acknowledge(1, "Changed #1");
  put(kA, 3, task() + "/status", "done");
  handled(1, {kA, {change(task() + "/status", 3, {}, "done")}}, 10);
  EXPECT_EQ(property(), "a command does what it says");
}

TEST_F(OracleTest, DetectsAPartlyAppliedCommand) {
  acknowledge(3, "Changed #1");
  put(kA, 3, task() + "/status", "red");
  handled(3, {kA, {change(task() + "/status", 3, {}, "red")}}, 30);
  EXPECT_EQ(property(), "a command does all that it says");
}

// Another request had already written the omitted value.
TEST_F(OracleTest, AllowsOmittingAValueThatIsAlreadySet) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  acknowledge(3, "Changed #1");
  put(kA, 4, task() + "/who/U2", "1");
  handled(3, {kA, {change(task() + "/who/U2", 4, {}, "1")}}, 30);
  EXPECT_EQ(property(), "");
}

TEST_F(OracleTest, DetectsARetryWithADifferentAnswer) {
  acknowledge(0, "Added *#1*");
  acknowledge(0, "Added *#1* disk full");
  EXPECT_EQ(property(), "a retry gets the answer that was given");
}

TEST_F(OracleTest, AllowsADifferentAnswerAfterAStoreWasLost) {
  acknowledge(0, "Added *#1*");
  oracle.answered(1s, 0, 0, 1, promises[0], R"({"text":"Added *#1* anew"})", kept);
  EXPECT_EQ(property(), "");
  oracle.answered(1s, 0, 0, 1, promises[0], R"({"text":"Added *#1* once more"})", kept);
  EXPECT_EQ(property(), "a retry gets the answer that was given");
}

// Each peer has its own answer, and a retry may get either.
TEST_F(OracleTest, AllowsADifferentAnswerIfTwoPeersHandledTheRequest) {
  acknowledge(0, "Added *#1*");
  acknowledge(0, "Added *#1* disk full");
  handled(0, {kB, {}});
  EXPECT_EQ(property(), "");
}

TEST_F(OracleTest, DetectsARequestThatOverwroteItsOwnWrite) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}}, 10);
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}}, 20);
  handled(1, {kB, {change(task() + "/status", 1, {{kA, 4}}, "red", kB)}}, 10);
  put(kB, 1, task() + "/status", "red");
  EXPECT_EQ(property(), "nothing is done twice");
}

TEST_F(OracleTest, DetectsADelayedRequestThatOverwroteANewerOne) {
  handled(2, {kA, {change(task() + "/status", 3, {}, "green")}}, 20);
  handled(1, {kA, {change(task() + "/status", 4, {{kA, 3}}, "red")}}, 10);
  put(kA, 4, task() + "/status", "red");
  EXPECT_EQ(property(), "what was asked for later stands");
}

TEST_F(OracleTest, DetectsATaskWithoutAnExistenceMarker) {
  store.documents[slack::fake::SlackWorkspace::document_key("C1")].leaves.erase(task() + "/core");
  EXPECT_EQ(property(), "no half task");
}

TEST_F(OracleTest, DetectsATaskAddedTwice) {
  put(kA, 3, "t/other/core", "2 a 0 1 U1");
  put(kA, 4, "t/other/text", "disk full");
  EXPECT_EQ(property(), "nothing is done twice");
}

TEST_F(OracleTest, CountsAndExcusesAChangeOfTwoTasksThatShareANumber) {
  for (const std::string other : {"t/other", "t/third"}) {
    const std::uint64_t counter = other == "t/other" ? 3 : 5;
    put(kA, counter, other + "/core", "2 a 0 1 U1");
    put(kA, counter + 1, other + "/text", "a text that replaced another");
  }
  oracle.check_store(1s, 0, store, 2);
  EXPECT_FALSE(verdict.failure());
  EXPECT_EQ(coverage.count(Mark::kBareNumberChangedTwoTasks), 1u);
}

TEST_F(OracleTest, DetectsTwoTimelineRecordsOfARequestThatWasSignedOnce) {
  handled(0, {kB, {}}, 1);
  EXPECT_EQ(property(), "nothing is done twice");
}

TEST_F(OracleTest, DetectsAReusedDot) {
  EXPECT_EQ(property(), "");
  DocumentView& document = store.documents[slack::fake::SlackWorkspace::document_key("C1")];
  document.leaves[task() + "/text"].front().value = "another";
  EXPECT_EQ(property(), "every dot is unique");
}

TEST_F(OracleTest, DetectsAVectorWithMoreEntriesThanReplicas) {
  DocumentView& document = store.documents[slack::fake::SlackWorkspace::document_key("C1")];
  document.version.advance(kB, 1);
  document.version.advance({3}, 1);
  EXPECT_EQ(property(), "a vector has at most an entry for each Replica");
}

TEST_F(OracleTest, DetectsAPeerThatDeniesATaskItHasShown) {
  acknowledge(0, "Added *#1*");
  promises[1] = oracle.sent(1, 0, 0, kFirstSecond);
  acknowledge(1, "There is no task #1 in this channel.");
  EXPECT_EQ(property(), "a peer shows again what it has shown");
}

TEST_F(OracleTest, DetectsAClarifyingButtonThatRepeatsTheCommand) {
  const auto question = [](const std::string& offer) {
    return R"(2 tasks are numbered 1.","blocks":[{"elements":[{"value":"{\"run\":\")" + offer +
           R"(\"}"}]}],"response_type":"ephemeral)";
  };
  acknowledge(1, question("1a !red"));
  EXPECT_EQ(property(), "");
  acknowledge(1, question("#1 !red"));
  EXPECT_EQ(property(), "what is offered leads on");
}

TEST_F(OracleTest, DetectsAnAnswerBeforeTheCommit) {
  kept.here = false;
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(property(), "nothing is answered before it is stored");
}

TEST_F(OracleTest, DetectsAPeerThatLacksAFullyAcknowledgedChange) {
  kept.missing = 2;
  acknowledge(0, "Added *#1*");
  EXPECT_EQ(property(), "a change answered at once is on every peer");
}

TEST_F(OracleTest, DetectsAChangeByAnAmbiguousNumber) {
  promises[1].needs_clarification = true;
  acknowledge(1, "Changed #1");
  EXPECT_EQ(property(), "of two tasks with one number Muster asks which");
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
  EXPECT_EQ(verdict.failure()->property, "a label is one task's");
}

TEST_F(OracleTest, AllowsAReusedLabelAfterAStoreWasLost) {
  put(kB, 1, "t/other/core", "1a 1790000000");
  oracle.lost({}, {});
  oracle.check_store(1s, 0, store, 2);
  EXPECT_FALSE(verdict.failure());
}

TEST_F(OracleTest, DetectsAShownLabelThatNamesNoTask) {
  acknowledge(0, "Added *#2*");
  EXPECT_EQ(property(), "a reference that was shown keeps its meaning");
}

TEST_F(OracleTest, ExcusesOnlyTheUnreplicatedDataOfALostDisk) {
  oracle.lost(store, {outline(store)});
  put(kA, 3, task() + "/status", "red");  // No command requested this.
  EXPECT_EQ(property(), "every value was asked for");
}

TEST_F(OracleTest, ExcusesAValueWhoseRecordOnlyTheLostDiskHad) {
  put(kA, 3, task() + "/status", "red");
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  StoreView without_records = store;
  without_records.requests.clear();
  oracle.lost(store, {outline(without_records)});
  store = without_records;
  EXPECT_EQ(property(), "");
}

TEST_F(OracleTest, ExcusesAnOverwriteWhoseRecordOnlyTheLostDiskHad) {
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kA, 4, task() + "/status", "green");
  const StoreView without_record = store;
  handled(2, {kA, {change(task() + "/status", 4, {{kA, 3}}, "green")}});
  oracle.lost(store, {outline(without_record)});
  store = without_record;
  EXPECT_EQ(property(), "");
}

// The store that created dot 3 was repaired, and its peers never saw that dot.
TEST_F(OracleTest, AcceptsAValueRewrittenByARepair) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kB, 1, task() + "/status", "red");
  store.documents.begin()->second.leaves.at(task() + "/status").back().origin.request = request(1);
  EXPECT_EQ(property(), "");
}

TEST_F(OracleTest, DetectsAnUnrequestedValueAfterARepair) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  put(kB, 1, task() + "/status", "green");
  store.documents.begin()->second.leaves.at(task() + "/status").back().origin.request = request(1);
  EXPECT_EQ(property(), "every value was asked for");
}

TEST_F(OracleTest, DetectsALostValueThatTheRepairedVectorCovers) {
  corrupt_a_store();
  handled(1, {kA, {change(task() + "/status", 3, {}, "red")}});
  store.documents.begin()->second.version.advance(kA, 3);
  EXPECT_EQ(property(), "no change is lost unless a later one saw it");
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
  EXPECT_EQ(property(), "");
  shown[{key, task() + "/status"}] = {kB, 1};
  EXPECT_EQ(property(), "a late retry hides no change that saw the original");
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
  EXPECT_EQ(property(), "");
}

TEST_F(OracleTest, DetectsAPeerThatShowsFewerTasksThanBefore) {
  acknowledge(1, "*3 tasks* of 12");
  promises[1] = oracle.sent(1, 0, 0, kFirstSecond);
  acknowledge(1, "*3 tasks* of 11");
  EXPECT_EQ(property(), "a peer shows again what it has shown");
}

TEST_F(OracleTest, AllowsFewerTasksAfterAStoreWasLost) {
  acknowledge(1, "*3 tasks* of 12");
  promises[1] = oracle.sent(1, 0, 1, kFirstSecond);
  oracle.answered(1s, 1, 0, 1, promises[1], "*0 tasks* of 0", kept);
  EXPECT_EQ(property(), "");
}

}  // namespace
