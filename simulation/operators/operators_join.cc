// Operators' part that makes tokens and lets nodes join with them.
#include <algorithm>

#include "gossip/roster/join_refusal.h"
#include "gossip/roster/token.h"
#include "simulation/operators/operators.h"

namespace simulation {

using nlohmann::json;

namespace {

constexpr std::chrono::hours kGoodFor{24};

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

// As node/cli/cluster/invite.cc does, and what the peer is told of it.
std::pair<gossip::Token, json> Operators::draw_token(std::size_t order, const json& roster) {
  Dice dice(plan_.options.seed, "invitation", order << 16 | states_[order].tries);
  gossip::Token token;
  token.cluster = kClusterName;
  token.seed = gossip::draw_signing_seed(dice.rng());
  token.operators = gossip::hash_of({verify_key_of(seed_)});
  gossip::TokenId id{};
  dice.rng().fill(id);
  const crdt::WallTime now = kRunBegins + scheduler_.now();
  const auto expires = std::chrono::floor<std::chrono::seconds>(now) + kGoodFor;
  token.permit =
      make_permit(token.cluster, seed_, id, expires,
                  roster.at("free_letter").get<std::string>().front(), verify_key_of(token.seed));
  json body{{"permit", crdt::to_hex(encode(token.permit))}};
  return {std::move(token), std::move(body)};
}

void Operators::make_token(std::size_t order, const OnToken& then) {
  const NodeIndex peer = peer_for(order);
  ask(peer, {"GET", "/peers", {}}, [=, this](const Answer& roster) {
    if (roster.status != 200) return again(order, "no roster");
    auto [token, body] = draw_token(order, roster.body);
    ask(peer, {"POST", "/peers/invite", body},
        [this, order, then, token = std::move(token)](const Answer& answer) {
          if (answer.status != 200) return again(order, "no token: " + answer.trouble());
          const auto made = complete(token, answer.body);
          if (!made) return again(order, "no whole token");
          then(*made);
        });
  });
}

void Operators::invite(std::size_t order) {
  make_token(order, [this, order](const gossip::Token& token) {
    tokens_.insert_or_assign(plan_.orders[order].about, token);
    done(order);
  });
}

void Operators::join(std::size_t order) {
  const NodeIndex machine = machine_of(order);
  State& state = states_[order];
  if (state.clears_up) return change(order, gossip::RosterState::kRemoved);
  // An earlier order was late, and its node is there.
  if (cluster_.belongs(machine) && hurried_) return done(order);
  // Its node is to be removed first, or another one joins there at this moment.
  if (cluster_.belongs(machine) || joining_.contains(machine) || leaving_.contains(machine)) {
    return again(order, "the machine is a member's");
  }
  if (state.folder == 0) state.folder = ++folders_;
  const auto promised = tokens_.find(plan_.orders[order].token);
  if (state.tokens.empty() && promised != tokens_.end()) state.tokens.push_back(promised->second);
  if (state.next_token < state.tokens.size()) {
    return join_with(order, state.tokens[state.next_token]);
  }
  make_token(order, [this, order](const gossip::Token& token) {
    states_[order].tokens.push_back(token);
    join(order);
  });
}

// Whoever sets a machine up again ends what ran there.
void Operators::empty(NodeIndex machine) {
  if (forced_out_.erase(machine) > 0 || cluster_.belongs(machine)) hooks_.on_loss(machine);
  if (cluster_.running(machine)) cluster_.crash(machine, Death::kProcess);
  cluster_.lose_contents(machine, {});
  cluster_.set_place(machine, Place::kEmpty);
  drained_.erase(machine);
  versions_.erase(machine);
  gatekeeper_.replaced(machine);
}

void Operators::join_with(std::size_t order, const gossip::Token& token) {
  const NodeIndex machine = machine_of(order);
  if (cluster_.place(machine) == Place::kLeft) {
    empty(machine);
    coverage_.reach(Mark::kNodeReplaced);
  }
  const State& state = states_[order];
  const gossip::PrivateKey identity = identity_of(plan_.options.seed, machine, state.folder);
  const crdt::Rng::Seed seed = Dice(plan_.options.seed, "join", order << 16 | state.tries).seed();
  const auto joining = std::make_shared<Joining>(
      cluster_, scheduler_, machine,
      Joining::Asked{token, request_to_join(token, identity, name_of(machine), name_of(machine)),
                     identity},
      seed, [this, machine](NodeIndex sponsor) { hooks_.on_join_step(machine, sponsor); },
      [this, order, machine, token](const crdt::Result<gossip::JoinAnswer>& answer) {
        joining_.erase(machine);
        if (!answer) return refused(order, answer.error().message);
        set_up(order, token, *answer);
      });
  joining_.insert(machine);
  joining->start();
}

// A token that was tried may have let it in although no answer came; so each is tried once more
// before there is a new one.
void Operators::refused(std::size_t order, const std::string& why) {
  State& state = states_[order];
  state.broken_off = why;
  const auto says = [&](std::string_view words) { return why.find(words) != std::string::npos; };
  // Its removal went with a disk: whoever clears up removes it, and leaves it at that.
  state.clears_up = hurried_ && says(gossip::kNameTaken);
  if (state.clears_up) return change(order, gossip::RosterState::kRemoved);
  if (says(gossip::kAlreadyMember)) {
    state.next_token = (state.next_token + 1) % state.tokens.size();
  } else if (says(gossip::kKeyRemoved)) {  // It was admitted, never learned so, and was removed.
    state.folder = 0;
    state.next_token = state.tokens.size();
  } else if (!why.starts_with(Joining::kUnanswered)) {
    state.next_token = state.tokens.size();
  }
  again(order, why);
}

void Operators::set_up(std::size_t order, const gossip::Token& token,
                       const gossip::JoinAnswer& answer) {
  const NodeIndex machine = machine_of(order);
  State& state = states_[order];
  if (!state.broken_off.empty()) coverage_.reach(Mark::kJoinRunAgain);
  Setup setup;
  setup.identity = identity_of(plan_.options.seed, machine, state.folder);
  setup.letter = token.permit.letter;
  setup.operators = {answer.operators.begin(), answer.operators.end()};
  setup.roster = answer.entries;
  setup.cluster_secret = answer.cluster_secret;
  const gossip::PublicKey key = public_key_of(setup.identity);
  gatekeeper_.joined(gossip::short_id(token.permit.id), machine, key);
  const auto [owner, fresh] = letters_.try_emplace(setup.letter, key);
  if (!fresh && owner->second != key) hooks_.on_shared_letter();
  cluster_.set_up(machine, setup);
  if (gatekeeper_.was_removed(key)) {  // While the answer was on its way.
    cluster_.set_place(machine, Place::kLeft);
  } else {
    entries_[machine] = {answer.entries.front().key, order};
  }
  cluster_.start(machine);
  done(order);
}

}  // namespace simulation
