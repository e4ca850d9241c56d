#include "simulation/operators/join_steps.h"

#include <algorithm>

#include "gossip/roster/join_refusal.h"
#include "gossip/roster/token.h"

namespace simulation {

using nlohmann::json;

namespace {

constexpr std::chrono::hours kTokenLifetime{24};

std::optional<gossip::Token> complete(gossip::Token token, const json& given) {
  const auto key = gossip::private_key_from_hex(given.value("key", ""));
  if (!key) return std::nullopt;
  token.pre_shared_key.bytes = key->bytes;
  for (const json& sponsor : given.at("sponsors")) {
    token.sponsors.push_back({sponsor.at("address").get<std::string>(),
                              *gossip::public_key_from_hex(sponsor.at("key").get<std::string>())});
  }
  return token;
}

}  // namespace

JoinSteps::JoinSteps(const StepContext& run, StateSteps& state_steps, RosterDecisions& decisions)
    : run_(run),
      state_steps_(state_steps),
      decisions_(decisions),
      seed_(operator_seed(run.plan.options.seed)) {
  for (NodeIndex node = 0; node < run.plan.options.members; ++node) {
    suffixes_[letter_of(node)] = public_key_of(identity_of(run.plan.options.seed, node, 0));
  }
}

// Creates a token as node/cli/cluster/invite.cc does. Also returns the request body for the peer.
std::pair<gossip::Token, json> JoinSteps::draw_token(std::size_t step, const json& roster) {
  RandomStream random = run_.steps.random_for(step, "invitation");
  gossip::Token token;
  token.cluster = kClusterName;
  token.seed = gossip::draw_signing_seed(random.rng());
  token.operators = gossip::hash_of({verify_key_of(seed_)});
  gossip::TokenId id{};
  random.rng().fill(id);
  const crdt::WallTime now = kRunBegins + run_.scheduler.now();
  const auto expires = std::chrono::floor<std::chrono::seconds>(now) + kTokenLifetime;
  token.permit =
      make_permit(token.cluster, seed_, id, expires,
                  roster.at("free_letter").get<std::string>().front(), verify_key_of(token.seed));
  json body{{"permit", crdt::to_hex(encode(token.permit))}};
  return {std::move(token), std::move(body)};
}

void JoinSteps::make_token(std::size_t step, const OnToken& then) {
  const NodeIndex peer = run_.steps.peer_for(step);
  run_.admin.ask(peer, {"GET", "/peers", {}}, [=, this](const AdminClient::Answer& roster) {
    if (roster.status != 200) return run_.steps.retry(step, "no roster");
    auto [token, body] = draw_token(step, roster.body);
    run_.admin.ask(peer, {"POST", "/peers/invite", body},
                   [this, step, then, token = std::move(token)](const AdminClient::Answer& answer) {
                     if (answer.status != 200)
                       return run_.steps.retry(step, "no token: " + answer.error_text());
                     const auto made = complete(token, answer.body);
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
  const auto mentions = [&](std::string_view words) {
    return why.find(words) != std::string::npos;
  };
  // The previous node's removal was lost with a disk. The step repeats the removal and does not
  // join.
  state.removes_previous_node = run_.steps.expedited() && mentions(gossip::kNameTaken);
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
  Setup setup;
  setup.identity = identity_of(run_.plan.options.seed, machine, state.folder);
  setup.suffix = token.permit.suffix;
  setup.operators = {answer.operators.begin(), answer.operators.end()};
  setup.roster = answer.entries;
  setup.cluster_secret = answer.cluster_secret;
  const gossip::PublicKey key = public_key_of(setup.identity);
  run_.checker.joined(gossip::short_id(token.permit.id), machine, key);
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
