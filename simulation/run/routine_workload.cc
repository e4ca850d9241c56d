#include "simulation/run/routine_workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {
namespace {

constexpr Duration kRoutineSettlesWithin = 2min;
constexpr Duration kRoutineChangesWithin = 10s;
constexpr const char* kRoutinePlaybook = R"({"playbooks": {"gold": {
    "match": {"tier": "gold", "severity": "1"},
    "tasks": ["look", {"text": "brief ${labels.tier}", "role": "comms"}]}}})";

}  // namespace

NodeIndex RoutineWorkload::any_peer() {
  return context_.cluster.placement().route(random_.below(context_.plan.options.nodes));
}

void RoutineWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.tickets == 0) return;
  context_.scheduler.at(1s, [this] { apply_playbook(); });
  for (std::size_t i = 0; i < options.tickets; ++i)
    context_.scheduler.at(random_.between(0us, options.length * 3 / 4), [this] { declare(); });
}

void RoutineWorkload::apply_playbook() {
  const AdminClient::Question apply{"POST", "/apply?wait=all&timeout=3s",
                                    nlohmann::json::parse(kRoutinePlaybook)};
  context_.admin.ask(any_peer(), apply, [this](const AdminClient::Response& answer) {
    is_applied_ = answer.status == 200;
    if (!is_applied_ && context_.scheduler.now() < context_.plan.options.length)
      context_.scheduler.after(2s, [this] { apply_playbook(); });
  });
}

void RoutineWorkload::declare() {
  const auto on_declared = [this, is_known = is_applied_](const AdminClient::Response& answer) {
    const std::string id = slack::string_at(slack::child(answer.body, "incident"), "id");
    if (id.empty()) return;
    cases_.push_back({id, is_known});
    const std::size_t index = cases_.size() - 1;
    for (const char* name : {"tier", "tier", "region", "team"})
      change_soon(index, {{"labels", {{name, "gold"}}}});
    for (const char* holder : {"UR1", "UR2"}) {
      change_soon(index, {{"severity", "1"}});
      change_soon(index, {{"roles", {{"comms", holder}}}});
    }
  };
  context_.admin.ask(any_peer(), {"POST", "/api/v1/incidents", {{"title", "Routine"}}},
                     on_declared);
}

void RoutineWorkload::change_soon(std::size_t index, const nlohmann::json& change) {
  const auto on_changed = [this, index, change](const AdminClient::Response& answer) {
    if (answer.status != 200) return;
    for (const auto& label : slack::child(change, "labels").items())
      cases_[index].labels.insert(label.key());
  };
  // In every second incident, the changes are so close that they cross without any fault.
  const Duration within = index % 2 == 0 ? Duration(2ms) : kRoutineChangesWithin;
  context_.scheduler.after(1s + random_.between(0us, within), [=, this] {
    if (context_.scheduler.now() >= context_.plan.options.length) return;
    context_.admin.ask(any_peer(), {"PATCH", "/api/v1/incidents/" + cases_[index].id, change},
                       on_changed);
  });
}

std::optional<Failure> RoutineWorkload::shortfall(const Case& one, NodeIndex peer) {
  const nlohmann::json incident = read_from(context_, peer, "/api/v1/incidents/" + one.id).body;
  const auto failure = [&](Check check, const std::string& what) {
    return Failure{check, crdt::concat(name_of(peer), " shows ", what, ": ", incident.dump()),
                   context_.scheduler.now()};
  };
  const nlohmann::json& labels = slack::child(incident, "labels");
  for (const std::string& name : one.labels) {
    if (!labels.contains(name)) return failure(Check::kLabelsSurvive, "no label " + name);
  }
  const bool matches = labels.contains("tier") &&
                       slack::string_at(slack::child(incident, "severity"), "name") == "1";
  const nlohmann::json& tasks = slack::child(incident, "tasks");
  if (tasks.empty() && !(matches && one.follows_playbook)) return std::nullopt;
  context_.coverage.ran(Check::kPlaybookRunsOnce);
  if (!matches || tasks.size() != 2)
    return failure(Check::kPlaybookRunsOnce, std::to_string(tasks.size()) + " tasks");

  std::set<std::string> holders;
  for (const nlohmann::json& role : slack::child(incident, "roles"))
    holders.insert(slack::string_at(slack::child(role, "person"), "id"));
  std::set<std::string> owners;
  for (const nlohmann::json& task : tasks) {
    for (const nlohmann::json& owner : slack::child(task, "assignees"))
      owners.insert(slack::string_at(owner, "id"));
  }
  if (!holders.empty()) context_.coverage.ran(Check::kTaskFollowsRole);
  if (owners != holders) return failure(Check::kTaskFollowsRole, "another owner than the holder");
  return std::nullopt;
}

void RoutineWorkload::audit(const HealedCluster& healed) {
  const Time deadline = context_.scheduler.now() + kRoutineSettlesWithin;
  for (const Case& one : cases_) {
    const bool is_affected =
        healed.affected.contains(slack::documents::kIncident.key(one.id)) ||
        healed.affected.contains(slack::documents::kShared.key("incident/playbooks/gold"));
    if (!context_.coverage.runs_unless(is_affected, Check::kLabelsSurvive)) continue;
    for (const NodeIndex peer : healed.peers) {
      std::optional<Failure> failure;
      while ((failure = shortfall(one, peer)) && context_.scheduler.now() < deadline &&
             !context_.verdict.failure())
        healed.pass(10s);
      if (failure) return context_.verdict.fail(*failure);
    }
  }
}

}  // namespace simulation
