#include "simulation/operators/operators.h"

#include <map>
#include <memory>
#include <utility>

#include "simulation/cluster/store_view.h"
#include "simulation/nemesis/nemesis.h"
#include "simulation/operators/secret_steps.h"

namespace simulation {

Operators::Operators(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                     OperatorChecker& checker, AdminClient& admin, OperatorHooks hooks)
    : steps_(plan, cluster, scheduler, coverage, [this](std::size_t step) { attempt(step); }),
      run_{plan, cluster, scheduler, coverage, checker, admin, steps_, std::move(hooks)},
      keys_(operator_seed(plan.options.seed)),
      states_(run_, keys_, decisions_),
      rotations_(run_, keys_, states_),
      joins_(run_, keys_, states_, decisions_),
      access_(run_),
      files_(run_) {}

bool Operators::fault_free() const {
  return run_.scheduler.now() > busy_until_ && rotations_.settled();
}

void Operators::attempt(std::size_t step) {
  const OperatorAction kind = run_.plan.operator_steps[step].kind;
  if (is_about_machine(kind)) busy_until_ = run_.scheduler.now() + Nemesis::kRecoveryTime;
  switch (kind) {
    case OperatorAction::kInvite:
      return joins_.invite(step);
    case OperatorAction::kJoin:
      return joins_.join(step);
    case OperatorAction::kDrain:
      return states_.change_state(step, gossip::RosterState::kDraining);
    case OperatorAction::kActivate:
      return states_.change_state(step, gossip::RosterState::kActive);
    case OperatorAction::kRemove:
    case OperatorAction::kForceRemove:
      return states_.change_state(step, gossip::RosterState::kRemoved);
    case OperatorAction::kRotateOperator:
      return rotations_.rotate(step);
    case OperatorAction::kGrant:
      return access_.grant(step);
    case OperatorAction::kRevoke:
      return access_.revoke(step);
    case OperatorAction::kUseToken:
      return access_.use_token(step);
    case OperatorAction::kRotateSecret:
      return rotate_secret_step(run_, step);
    case OperatorAction::kSeal:
      return seal_step(run_, step);
    case OperatorAction::kForget:
      return access_.forget(step);
    case OperatorAction::kExport:
      return files_.write_file(step);
    case OperatorAction::kImport:
      return files_.import_file(step);
  }
}

// Whether any other member has the roster entry about this machine.
bool Operators::known_elsewhere(NodeIndex machine, const crdt::Bytes& entry) const {
  for (NodeIndex node = 0; node < run_.cluster.size(); ++node) {
    if (node == machine || !run_.cluster.placement().is_member(node)) continue;
    if (holds_record(run_.cluster.machine(node).store(), entry)) return true;
  }
  return false;
}

void Operators::expedite() {
  steps_.expedite();
  rotations_.expedite();
  for (const auto& [machine, decision] : decisions_) {
    const std::size_t step = decision.step;
    if (!steps_.state(step).done || known_elsewhere(machine, decision.entry)) continue;
    const bool joins = run_.plan.operator_steps[step].kind == OperatorAction::kJoin;
    if (joins) joins_.start_over(step, decision.member);
    steps_.repeat(step);
  }
}

void Operators::inspect(const std::vector<NodeIndex>& nodes) {
  const auto rosters = std::make_shared<std::map<NodeIndex, nlohmann::json>>();
  for (const NodeIndex node : nodes) {
    run_.admin.ask(node, {"GET", "/peers", {}},
                   [this, node, rosters, nodes](const AdminClient::Response& response) {
                     run_.coverage.ran(Check::kRosterIsServed);
                     if (response.status != 200) return run_.checker.roster_unanswered(node);
                     (*rosters)[node] = response.body;
                     if (rosters->size() < nodes.size()) return;
                     run_.checker.check_rosters(*rosters);
                     run_.checker.secrets().check(nodes, response.body);
                   });
    access_.try_revoked_tokens(node, nodes);
  }
}

}  // namespace simulation
