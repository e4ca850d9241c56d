#include "simulation/operators/join_steps.h"

#include <algorithm>

#include "gossip/roster/join_refusal.h"
#include "gossip/roster/token.h"
#include "simulation/operators/roster_requests.h"

namespace simulation {

JoinSteps::JoinSteps(const StepContext& run, const OperatorKeys& keys, StateSteps& state_steps,
                     RosterDecisions& decisions)
    : run_(run), state_steps_(state_steps), decisions_(decisions), keys_(keys) {
  for (NodeIndex node = 0; node < run.plan.options.members; ++node) {
    suffixes_[letter_of(node)] = public_key_of(identity_of(run.plan.options.seed, node, 0));
  }
}

void JoinSteps::make_token(std::size_t step, const OnToken& then) {
  const NodeIndex peer = run_.steps.peer_for(step);
  run_.admin.ask(peer, {"GET", "/peers", {}}, [=, this](const AdminClient::Response& roster) {
    if (roster.status != 200) return run_.steps.retry(step, "no roster");
    RandomStream random = run_.steps.random_for(step, "invitation");
    auto [token, body] = draw_invitation(random.rng(), keys_.trusted_by(roster.body),
                                         kRunBegins + run_.scheduler.now(), roster.body);
    run_.admin.ask(
        peer, {"POST", "/peers/invite", body},
        [this, step, then, token = std::move(token)](const AdminClient::Response& answer) {
          if (answer.status != 200)
            return run_.steps.retry(step, "no token: " + answer.error_text());
          const auto made = complete_token(token, answer.body);
          if (!made) return run_.steps.retry(step, "no whole token");
          then(*made);
        });
  });
}

void JoinSteps::invite(std::size_t step) {
  make_token(step, [this, step](const gossip::Token& token) {
    tokens_.insert_or_assign(run_.plan.operator_steps[step].subject, token);
    run_.steps.done(step);
  });
}

void JoinSteps::join(std::size_t step) {
  const NodeIndex machine = run_.steps.machine_of(step);
  Join& state = joins_[step];
  if (state.erased_node) {
    return state_steps_.remove_erased_node(step, *state.erased_node, [this, step] {
      joins_[step].erased_node.reset();
      join(step);
    });
  }
  if (state.removes_previous_node)
    return state_steps_.change_state(step, gossip::RosterState::kRemoved);
  // An earlier, delayed step has already put a member on the machine.
  if (run_.cluster.placement().is_member(machine) && run_.steps.expedited())
    return run_.steps.done(step);
  // The machine's node must be removed first, or another join is in progress there.
  if (run_.cluster.placement().is_member(machine) || joining_.contains(machine) ||
      state_steps_.is_leaving(machine)) {
    return run_.steps.retry(step, "the machine is a member's");
  }
  if (state.folder == 0) state.folder = ++folders_;
  const auto invited = tokens_.find(run_.plan.operator_steps[step].token);
  if (state.tokens.empty() && invited != tokens_.end()) state.tokens.push_back(invited->second);
  if (state.next_token < state.tokens.size()) {
    return join_with(step, state.tokens[state.next_token]);
  }
  make_token(step, [this, step](const gossip::Token& token) {
    joins_[step].tokens.push_back(token);
    join(step);
  });
}

void JoinSteps::start_over(std::size_t step, const gossip::Member& node) {
  wipe(run_.steps.machine_of(step));
  joins_[step] = {};
  joins_[step].erased_node = node;
}

// Stops the machine's process and erases its disk.
void JoinSteps::wipe(NodeIndex machine) {
  if (state_steps_.abandoned_stores().contains(machine) ||
      run_.cluster.placement().is_member(machine))
    run_.hooks.on_loss(machine);
  if (run_.cluster.machine(machine).running())
    run_.cluster.machine(machine).process().crash(CrashKind::kProcess);
  run_.cluster.machine(machine).replace_contents({});
  run_.cluster.placement().set_role(machine, MachineRole::kEmpty);
  state_steps_.forget_machine(machine);
  run_.checker.replaced(machine);
}

void JoinSteps::join_with(std::size_t step, const gossip::Token& token) {
  const NodeIndex machine = run_.steps.machine_of(step);
  if (run_.cluster.placement().role(machine) == MachineRole::kRemoved) {
    wipe(machine);
    run_.coverage.reach(CoveragePoint::kNodeReplaced);
  }
  const Join& state = joins_[step];
  const gossip::PrivateKey identity = identity_of(run_.plan.options.seed, machine, state.folder);
  const crdt::Rng::Seed seed = run_.steps.random_for(step, "join").seed();
  const auto joining = std::make_shared<JoinClient>(
      run_.cluster.machine(machine), run_.cluster.network(), run_.scheduler, machine,
      JoinClient::Parameters{
          token, request_to_join(token, identity, name_of(machine), name_of(machine)), identity},
      seed, [this, machine](NodeIndex sponsor) { run_.hooks.on_join_step(machine, sponsor); },
      [this, step, machine, token](const crdt::Result<gossip::JoinAnswer>& answer) {
        joining_.erase(machine);
        if (!answer) return refused(step, answer.error().message);
        set_up(step, token, *answer);
      });
  joining_.insert(machine);
  joining->start();
}

// A token may have admitted the node although no answer arrived. Each token is therefore retried
// before a new one is created.
void JoinSteps::refused(std::size_t step, const std::string& why) {
  Join& state = joins_[step];
  state.interruption = why;
  const auto mentions = [&](std::string_view words) { return why.contains(words); };
  // The previous node's removal was lost with a disk, or the token that has admitted this one has
  // lost its key. The step removes that node and does not join.
  state.has_void_token |= mentions(gossip::kSignerReplaced);
  state.removes_previous_node =
      run_.steps.expedited() &&
      (mentions(gossip::kNameTaken) || (state.has_void_token && mentions(gossip::kAlreadyMember)));
  if (state.removes_previous_node)
    return state_steps_.change_state(step, gossip::RosterState::kRemoved);
  if (mentions(gossip::kAlreadyMember)) {
    state.next_token = (state.next_token + 1) % state.tokens.size();
  } else if (mentions(gossip::kKeyRemoved)) {
    // The node was admitted without learning so, and then removed.
    state.folder = 0;
    state.next_token = state.tokens.size();
  } else if (!why.starts_with(JoinClient::kUnanswered)) {
    state.next_token = state.tokens.size();
  }
  run_.steps.retry(step, why);
}

void JoinSteps::set_up(std::size_t step, const gossip::Token& token,
                       const gossip::JoinAnswer& answer) {
  const NodeIndex machine = run_.steps.machine_of(step);
  Join& state = joins_[step];
  if (!state.interruption.empty()) run_.coverage.reach(CoveragePoint::kJoinResumed);
  const Setup setup =
      joined_setup(identity_of(run_.plan.options.seed, machine, state.folder), token, answer);
  const gossip::PublicKey key = public_key_of(setup.identity);
  run_.checker.joined(gossip::short_id(token.permit.id), machine, key);
  // An interrupted attempt may have left an admission that the checker does not know.
  if (state.interruption.empty()) run_.checker.rotations().signed_entry(answer.entries.front());
  const auto [owner, fresh] = suffixes_.try_emplace(setup.suffix, key);
  if (!fresh && owner->second != key) run_.hooks.on_shared_suffix(setup.suffix);
  run_.cluster.machine(machine).set_up(setup);
  if (run_.checker.was_removed(key)) {  // It was removed while the answer was in flight.
    run_.cluster.placement().set_role(machine, MachineRole::kRemoved);
  } else {
    const crdt::Record& entry = answer.entries.front();
    decisions_[machine] = {entry.key, gossip::read_entry(kClusterName, entry).value().member, step};
  }
  run_.cluster.machine(machine).process().start();
  run_.steps.done(step);
}

}  // namespace simulation
