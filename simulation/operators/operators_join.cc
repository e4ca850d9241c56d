// The Operators' invitations and joins.
#include <algorithm>

#include "gossip/roster/join_refusal.h"
#include "gossip/roster/token.h"
#include "simulation/operators/operators.h"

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

// Creates a token as node/cli/cluster/invite.cc does. Also returns the request body for the peer.
std::pair<gossip::Token, json> Operators::draw_token(std::size_t step, const json& roster) {
  RandomStream random(plan_.options.seed, "invitation", step << 16 | states_[step].tries);
  gossip::Token token;
  token.cluster = kClusterName;
  token.seed = gossip::draw_signing_seed(random.rng());
  token.operators = gossip::hash_of({verify_key_of(seed_)});
  gossip::TokenId id{};
  random.rng().fill(id);
  const crdt::WallTime now = kRunBegins + scheduler_.now();
  const auto expires = std::chrono::floor<std::chrono::seconds>(now) + kTokenLifetime;
  token.permit =
      make_permit(token.cluster, seed_, id, expires,
                  roster.at("free_letter").get<std::string>().front(), verify_key_of(token.seed));
  json body{{"permit", crdt::to_hex(encode(token.permit))}};
  return {std::move(token), std::move(body)};
}

void Operators::make_token(std::size_t step, const OnToken& then) {
  const NodeIndex peer = peer_for(step);
  ask(peer, {"GET", "/peers", {}}, [=, this](const Answer& roster) {
    if (roster.status != 200) return retry(step, "no roster");
    auto [token, body] = draw_token(step, roster.body);
    ask(peer, {"POST", "/peers/invite", body},
        [this, step, then, token = std::move(token)](const Answer& answer) {
          if (answer.status != 200) return retry(step, "no token: " + answer.error_text());
          const auto made = complete(token, answer.body);
          if (!made) return retry(step, "no whole token");
          then(*made);
        });
  });
}

void Operators::invite(std::size_t step) {
  make_token(step, [this, step](const gossip::Token& token) {
    tokens_.insert_or_assign(plan_.operator_steps[step].subject, token);
    done(step);
  });
}

void Operators::join(std::size_t step) {
  const NodeIndex machine = machine_of(step);
  State& state = states_[step];
  if (state.erased_node) return remove_erased_node(step, *state.erased_node);
  if (state.removes_previous_node) return change_state(step, gossip::RosterState::kRemoved);
  // An earlier, delayed step has already put a member on the machine.
  if (cluster_.placement().is_member(machine) && expedited_) return done(step);
  // The machine's node must be removed first, or another join is in progress there.
  if (cluster_.placement().is_member(machine) || joining_.contains(machine) ||
      leaving_.contains(machine)) {
    return retry(step, "the machine is a member's");
  }
  if (state.folder == 0) state.folder = ++folders_;
  const auto invited = tokens_.find(plan_.operator_steps[step].token);
  if (state.tokens.empty() && invited != tokens_.end()) state.tokens.push_back(invited->second);
  if (state.next_token < state.tokens.size()) {
    return join_with(step, state.tokens[state.next_token]);
  }
  make_token(step, [this, step](const gossip::Token& token) {
    states_[step].tokens.push_back(token);
    join(step);
  });
}

// Stops the machine's process and erases its disk.
void Operators::wipe(NodeIndex machine) {
  if (force_removed_.erase(machine) > 0 || cluster_.placement().is_member(machine))
    hooks_.on_loss(machine);
  if (cluster_.machine(machine).running())
    cluster_.machine(machine).process().crash(CrashKind::kProcess);
  cluster_.machine(machine).replace_contents({});
  cluster_.placement().set_role(machine, MachineRole::kEmpty);
  drained_.erase(machine);
  versions_.erase(machine);
  operator_checker_.replaced(machine);
}

void Operators::join_with(std::size_t step, const gossip::Token& token) {
  const NodeIndex machine = machine_of(step);
  if (cluster_.placement().role(machine) == MachineRole::kRemoved) {
    wipe(machine);
    coverage_.reach(Mark::kNodeReplaced);
  }
  const State& state = states_[step];
  const gossip::PrivateKey identity = identity_of(plan_.options.seed, machine, state.folder);
  const crdt::Rng::Seed seed =
      RandomStream(plan_.options.seed, "join", step << 16 | state.tries).seed();
  const auto joining = std::make_shared<JoinClient>(
      cluster_.machine(machine), cluster_.network(), scheduler_, machine,
      JoinClient::Parameters{
          token, request_to_join(token, identity, name_of(machine), name_of(machine)), identity},
      seed, [this, machine](NodeIndex sponsor) { hooks_.on_join_step(machine, sponsor); },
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
void Operators::refused(std::size_t step, const std::string& why) {
  State& state = states_[step];
  state.interruption = why;
  const auto mentions = [&](std::string_view words) {
    return why.find(words) != std::string::npos;
  };
  // The previous node's removal was lost with a disk. The step repeats the removal and does not
  // join.
  state.removes_previous_node = expedited_ && mentions(gossip::kNameTaken);
  if (state.removes_previous_node) return change_state(step, gossip::RosterState::kRemoved);
  if (mentions(gossip::kAlreadyMember)) {
    state.next_token = (state.next_token + 1) % state.tokens.size();
  } else if (mentions(
                 // The node was admitted without learning so, and then removed.
                 gossip::kKeyRemoved)) {
    state.folder = 0;
    state.next_token = state.tokens.size();
  } else if (!why.starts_with(JoinClient::kUnanswered)) {
    state.next_token = state.tokens.size();
  }
  retry(step, why);
}

void Operators::set_up(std::size_t step, const gossip::Token& token,
                       const gossip::JoinAnswer& answer) {
  const NodeIndex machine = machine_of(step);
  State& state = states_[step];
  if (!state.interruption.empty()) coverage_.reach(Mark::kJoinResumed);
  Setup setup;
  setup.identity = identity_of(plan_.options.seed, machine, state.folder);
  setup.suffix = token.permit.suffix;
  setup.operators = {answer.operators.begin(), answer.operators.end()};
  setup.roster = answer.entries;
  setup.cluster_secret = answer.cluster_secret;
  const gossip::PublicKey key = public_key_of(setup.identity);
  operator_checker_.joined(gossip::short_id(token.permit.id), machine, key);
  const auto [owner, fresh] = suffixes_.try_emplace(setup.suffix, key);
  if (!fresh && owner->second != key) hooks_.on_shared_suffix(setup.suffix);
  cluster_.machine(machine).set_up(setup);
  if (operator_checker_.was_removed(key)) {  // It was removed while the answer was in flight.
    cluster_.placement().set_role(machine, MachineRole::kRemoved);
  } else {
    const crdt::Record& entry = answer.entries.front();
    decisions_[machine] = {entry.key, gossip::read_entry(kClusterName, entry).value().member, step};
  }
  cluster_.machine(machine).process().start();
  done(step);
}

}  // namespace simulation
