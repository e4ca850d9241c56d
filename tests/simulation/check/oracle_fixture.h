// An Oracle, a plan of four commands, and a store in which the first command has added a task.
#pragma once

#include <gtest/gtest.h>

#include "node/state/records.h"
#include "simulation/check/oracle.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/fake/workspace.h"

namespace simulation::oracle_test {

using slack::incident::Detail;
using slack::incident::FieldChange;

inline constexpr crdt::ReplicaId kA{1};
inline constexpr crdt::ReplicaId kB{2};
inline constexpr std::int64_t kFirstSecond = 1'790'000'000;
inline constexpr const char* kDocument = "channel/T1/C1";
inline constexpr const char* kOtherDocument = "channel/T1/C2";

inline Outline outline(const StoreView& view) {
  Outline seen;
  for (const auto& [request, count] : view.timeline_counts())
    seen.timeline_requests.insert(request);
  for (const auto& [key, value] : view.requests) seen.requests.insert(key);
  for (const auto& [key, document] : view.documents) seen.versions.emplace(key, document.version);
  return seen;
}

inline Command typed(std::uint64_t trigger, const std::string& text) {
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

  std::optional<Check> failed_check() {
    oracle.check_store(1s, 0, store, 2);
    oracle.check_converged(1s, store, shown, {});
    return check_of(verdict.failure());
  }

  // Adds a fault that corrupts the document `key` in a store.
  void corrupt_a_store(const std::string& key = kDocument) {
    plan.faults.push_back({FaultKind::kCorruptStore, 1s, 1s, {0}});
    affected.corrupted.insert(key);
  }

  // Loses a store that has the only copy of a change to the document `key`.
  void lose_a_change_to(const std::string& key) {
    StoreView lost;
    lost.documents[key].version.advance({9}, 1);
    oracle.lost(lost, {});
  }

  Plan plan{{},
            {typed(1, "add disk full"), typed(2, "1 !red"), typed(3, "1 !green"),
             typed(4, "1 <@U2> !red")},
            {}};
  Coverage coverage;
  Verdict verdict;
  AffectedDocuments affected;
  Oracle oracle{plan, coverage, verdict, affected};
  std::vector<Oracle::Expectation> promises;
  Oracle::StoredAt kept;
  VisibleValues shown;
  StoreView store;
  std::uint64_t events = 0;
};

}  // namespace simulation::oracle_test
