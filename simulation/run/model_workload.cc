#include "simulation/run/model_workload.h"

#include <algorithm>
#include <memory>
#include <set>
#include <stdexcept>
#include <utility>

#include "crdt/repository/local_rows.h"
#include "simulation/check/bounds.h"
#include "simulation/check/equality.h"
#include "simulation/incident/reference_table.h"
#include "simulation/plan/models.h"
#include "slack/base/json/json_reader.h"
#include "slack/features/models/rows.h"

namespace simulation {
namespace {

constexpr Duration kModelRetryPause = 1s;
constexpr Duration kStillDownAfter = 200ms;  // A crashed node stays down for at least 250 ms.
// Leaves time for the last retries, and for a peer that lost its disk to catch up.
constexpr Duration kModelsLiveMax = 2min;

AdminClient::Question model_question(ModelAction action, const std::string& name,
                                     const std::string& definition = {}) {
  if (action == ModelAction::kShow) return {"GET", "/models/" + name, {}};
  if (action == ModelAction::kReplay) return {"POST", "/replay/" + name, {}};
  nlohmann::json file;
  file["models"][name] = slack::parse_json(definition).value_or(nullptr);
  return {"POST", "/apply", file};
}

// Whether the peer claims a live result, or that there is no such model.
bool is_conclusive(const AdminClient::Response& answer) {
  return answer.status == 404 || (answer.status == 200 && !slack::true_at(answer.body, "partial"));
}

}  // namespace

void ModelWorkload::schedule() {
  if (plan_.options.models == 0) return;
  for (const ModelStep& step : plan_.models) {
    scheduler_.at(step.at, [this, &step] { perform(step, 0); });
  }
  for (const Fault& fault : plan_.faults) {
    if (!crashes_nodes(fault.kind)) continue;
    for (const NodeIndex node : fault.nodes) {
      scheduler_.at(fault.at + kStillDownAfter, [this, node] { note_crash(node); });
    }
  }
}

void ModelWorkload::fail(Check check, std::string detail) {
  verdict_.fail({check, std::move(detail), scheduler_.now()});
}

void ModelWorkload::perform(const ModelStep& step, std::size_t attempt) {
  const NodeIndex node = cluster_.placement().route(step.peers[attempt]);
  const auto asked = step.action == ModelAction::kShow ? version_of(node) : std::nullopt;
  const auto on_answer = [this, &step, attempt, node, asked](const AdminClient::Response& answer) {
    if (!coverage_.runs_unless(answer.status == 0 || answer.status == 503,
                               Check::kModelRequestIsServed)) {
      if (attempt + 1 == step.peers.size()) return;
      coverage_.reach(CoveragePoint::kModelStepRetried);
      return scheduler_.after(kModelRetryPause,
                              [this, &step, attempt] { perform(step, attempt + 1); });
    }
    if (answer.status != 200 && answer.status != 404) {
      return fail(Check::kModelRequestIsServed, description_of(step) + ": " + answer.error_text());
    }
    if (answer.status == 200) note_success(step);
    if (!asked || !is_conclusive(answer) || version_of(node) != asked) return;
    if (const auto facts = facts_of(node)) check(node, *facts, step.name, answer);
  };
  admin_.ask(node, model_question(step.action, step.name, step.definition), on_answer);
}

void ModelWorkload::note_success(const ModelStep& step) {
  const Time now = scheduler_.now();
  const bool cut = std::ranges::any_of(plan_.faults, [&](const Fault& fault) {
    return is_partition(fault.kind) && fault.at <= now && now < fault.at + fault.lasts;
  });
  if (step.action == ModelAction::kApply && cut)
    coverage_.reach(CoveragePoint::kModelAppliedInPartition);
  if (step.action == ModelAction::kReplay) coverage_.reach(CoveragePoint::kModelReplayed);
}

void ModelWorkload::note_crash(NodeIndex node) {
  if (cluster_.machine(node).running() || !cluster_.placement().is_member(node)) return;
  try {
    node::Store& store = cluster_.machine(node).store();
    const auto state = crdt::LocalRows(store.begin(), "models").get(slack::models::kStateRow);
    store.abort();
    if (state && *state && slack::models::ReplayState::decode(**state).back_filling()) {
      coverage_.reach(CoveragePoint::kCrashInBackFill);
    }
  } catch (const std::runtime_error&) {
    return;  // A corrupt store may be impossible to open. Other checkers decide if that is allowed.
  }
}

std::optional<ModelWorkload::Version> ModelWorkload::version_of(NodeIndex node) {
  const auto digest =
      cluster_.machine(node).running() ? digest_of(cluster_.machine(node).store()) : std::nullopt;
  if (!digest) return std::nullopt;
  return Version{cluster_.machine(node).process().epoch(), *digest};
}

std::optional<ReferenceFacts> ModelWorkload::facts_of(NodeIndex node) {
  auto facts = read_reference_facts(cluster_.machine(node).store());
  if (!facts) return facts;
  if (facts->definitions_conflict) coverage_.reach(CoveragePoint::kModelInConflict);
  std::map<std::string, std::vector<std::int64_t>> durations;
  for (const ReferenceEvent& event : facts->events) {
    if (!event.measures.contains("duration")) continue;
    durations[event.fields.at("incident")].push_back(event.measures.at("duration"));
  }
  for (const auto& [incident, now] : durations) {
    const auto before = std::exchange(durations_[incident], now);
    const auto [left, right] = std::ranges::mismatch(before, now);
    if (left != before.end() && right != now.end())
      coverage_.reach(CoveragePoint::kPhaseDurationRevised);
  }
  return facts;
}

void ModelWorkload::check(NodeIndex node, const ReferenceFacts& facts, const std::string& name,
                          const AdminClient::Response& answer) {
  const bool missing = answer.status == 404;
  if (missing && name != "stats" && !facts.definitions.contains(name)) return;
  const std::string wrong = missing ? "is missing" : wrong_result(facts, name, answer.body);
  if (wrong.empty()) {
    if (facts.events.empty()) return;
    coverage_.reach(CoveragePoint::kLiveResultChecked);
    coverage_.ran(Check::kModelEqualsFold);
  } else if (cluster_.observations().lost_record.contains(node)) {
    coverage_.reach(CoveragePoint::kResultKeptLostRecord);
    coverage_.excused(Check::kModelEqualsFold);
  } else {
    coverage_.ran(Check::kModelEqualsFold);
    fail(Check::kModelEqualsFold, name + " on " + letter_of(node) + ' ' + wrong);
  }
}

std::string ModelWorkload::compare(const std::vector<NodeIndex>& peers,
                                   const std::function<void(Duration)>& pass) {
  if (!equal(cluster_.machines(), peers)) return "the stores differ";
  const auto asked = version_of(peers.front());
  std::set<std::string> names{"stats"};
  for (const ModelStep& step : plan_.models) names.insert(step.name);
  // Shared, because answers can arrive after a failure has ended the wait.
  const auto answers =
      std::make_shared<std::map<std::pair<std::string, NodeIndex>, AdminClient::Response>>();
  for (const std::string& name : names) {
    for (const NodeIndex node : peers) {
      admin_.ask(
          node, model_question(ModelAction::kShow, name),
          [answers, name, node](const auto& response) { (*answers)[{name, node}] = response; });
    }
  }
  while (!verdict_.failure() && answers->size() < names.size() * peers.size()) pass(kPoll);
  if (version_of(peers.front()) != asked || !equal(cluster_.machines(), peers))
    return "the stores change";
  const auto facts = facts_of(peers.front());
  if (verdict_.failure() || !facts) return "a store is corrupt";
  for (const auto& [question, answer] : *answers) {
    const auto& [name, node] = question;
    const std::string subject = name + " on " + letter_of(node);
    if (!is_conclusive(answer)) {
      return subject + ": " + answer.error_text() + slack::string_at(answer.body, "state");
    }
    const AdminClient::Response& first = answers->at({name, peers.front()});
    if (node != peers.front() && answer.body == first.body) continue;
    check(node, *facts, name, answer);
    if (node != peers.front()) fail(Check::kModelResultsAreEqual, subject);
  }
  // Only the last poll gets here.
  for (const auto& [question, answer] : *answers) {
    if (answer.status != 200) continue;
    coverage_.ran(Check::kModelsBecomeLive);
    if (question.second != peers.front()) coverage_.ran(Check::kModelResultsAreEqual);
  }
  return {};
}

void ModelWorkload::audit(const HealedCluster& healed) {
  if (plan_.options.models == 0) return;
  const Time until = scheduler_.now() + kModelsLiveMax;
  for (std::string why = compare(healed.peers, healed.pass); !why.empty() && !verdict_.failure();
       why = compare(healed.peers, healed.pass)) {
    if (scheduler_.now() > until) return fail(Check::kModelsBecomeLive, why);
    healed.pass(kModelRetryPause);
  }
}

}  // namespace simulation
