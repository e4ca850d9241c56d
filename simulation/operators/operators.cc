#include "simulation/operators/operators.h"

#include <algorithm>

#include "simulation/cluster/store_view.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

using nlohmann::json;

constexpr Duration kAnswerWithin = 5s;
constexpr Duration kPauseMin = 1s;  // Before an operator tries another peer.
constexpr Duration kPauseMax = 4s;

}  // namespace

Operators::Operators(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                     Gatekeeper& gatekeeper, Hooks hooks)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      gatekeeper_(gatekeeper),
      hooks_(std::move(hooks)),
      dice_(plan.options.seed, "operators"),
      seed_(operator_seed(plan.options.seed)),
      states_(plan.orders.size()) {
  for (NodeIndex node = 0; node < plan.options.members; ++node) {
    letters_[letter_of(node)] = public_key_of(identity_of(plan.options.seed, node, 0));
  }
}

void Operators::schedule() {
  for (std::size_t i = 0; i < plan_.orders.size(); ++i) {
    ++open_;
    scheduler_.at(plan_.orders[i].at, [this, i] { give(i); });
  }
}

bool Operators::calm() const { return scheduler_.now() > busy_until_; }

bool Operators::all_told() const { return hurried_ && scheduler_.now() > *hurried_ + kRecoversIn; }

NodeIndex Operators::machine_of(std::size_t order) const {
  return static_cast<NodeIndex>(plan_.orders[order].about.front() - 'a');
}

// Load balancers and people ask those that serve.
NodeIndex Operators::peer_for(std::size_t order) const {
  const std::vector<NodeIndex>& peers = plan_.orders[order].peers;
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const NodeIndex peer = peers[(states_[order].tries + i) % peers.size()];
    if (cluster_.place(peer) == Place::kServes) return peer;
  }
  return cluster_.balance(peers.front());
}

void Operators::give(std::size_t order) {
  const OrderKind kind = plan_.orders[order].kind;
  if (is_about_machine(kind)) busy_until_ = scheduler_.now() + kRecoversIn;
  switch (kind) {
    case OrderKind::kInvite:
      return invite(order);
    case OrderKind::kJoin:
      return join(order);
    case OrderKind::kDrain:
      return change(order, gossip::RosterState::kDraining);
    case OrderKind::kActivate:
      return change(order, gossip::RosterState::kActive);
    case OrderKind::kRemove:
    case OrderKind::kForceOut:
      return change(order, gossip::RosterState::kRemoved);
    case OrderKind::kGrant:
      return grant(order);
    case OrderKind::kRevoke:
      return revoke(order);
    case OrderKind::kKnock:
      return knock(order);
    case OrderKind::kForget:
      return forget(order);
    case OrderKind::kExport:
      return write_file(order);
    case OrderKind::kImport:
      return import_file(order);
  }
}

void Operators::done(std::size_t order) {
  if (!std::exchange(states_[order].done, true)) --open_;
}

void Operators::again(std::size_t order, const std::string& why) {
  State& state = states_[order];
  state.trouble = why;
  coverage_.reach(Mark::kOrderRetried);
  ++state.tries;
  const Duration pause = hurried_ ? kPauseHurried : dice_.between(kPauseMin, kPauseMax);
  scheduler_.after(pause, [this, order] {
    if (!states_[order].done) give(order);
  });
}

std::string Operators::open_orders() const {
  std::string text;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    if (states_[i].done) continue;
    text += (text.empty() ? "" : "; ") + words_of(plan_.orders[i]) + ": " + states_[i].trouble;
  }
  return text;
}

void Operators::ask(NodeIndex peer, const Question& question, Then then) {
  node::HttpRequest request;
  request.listener = node::Listener::kAdmin;
  request.method = question.method;
  request.target = question.target;
  if (question.cookie.empty()) request.authorization = "Bearer " + question.token;
  request.cookie = question.cookie;
  request.csrf = true;
  request.idempotency_key = question.idempotency_key;
  request.uuid = {0, ++asked_};
  if (!question.body.is_null()) request.body = question.body.dump();
  const auto over = std::make_shared<bool>(false);
  const auto once = [over, then = std::move(then)](const Answer& answer) {
    if (!std::exchange(*over, true)) then(answer);
  };
  scheduler_.after(kAnswerWithin, [once] { once({}); });
  audit_ledger_.sent(request, peer, cluster_.incarnation(peer));
  const node::Uuid uuid = request.uuid;
  cluster_.request(peer, std::move(request), [this, uuid, once](const auto& reply) {
    if (!reply) return once({});
    Answer answer{reply->status, json::parse(reply->body, nullptr, false)};
    audit_ledger_.answered(uuid, answer.status, answer.body);
    for (const auto& [name, value] : reply->headers) {
      if (name == "Set-Cookie") answer.cookie = value.substr(0, value.find(';'));
    }
    once(answer);
  });
}

std::string Operators::Answer::trouble() const {
  if (status == 0) return "no answer";
  return body.is_object() ? body.value("error", "") : "";
}

// --- admins and channels ---

namespace {

// Another peer, or this one a little later, may say something else.
bool refused_for_now(const Operators::Answer& answer) {
  return answer.status == 0 || answer.status == 503;
}

}  // namespace

void Operators::grant(std::size_t order) {
  const std::string& name = plan_.orders[order].about;
  Dice dice(plan_.options.seed, "admin token", order << 16 | states_[order].tries);
  const std::string token = node::draw_token(dice.rng(), name);
  // Whoever gets no answer may have been heard: the token counts as given.
  gatekeeper_.granted(name, token);
  const json body{{"name", name},
                  {"role", "reader"},
                  {"hash", crdt::to_hex(gossip::view_of(node::hash_token(token)))}};
  ask(peer_for(order), {"POST", "/admins/grant", body}, [this, order](const Answer& answer) {
    if (refused_for_now(answer)) return again(order, answer.trouble());
    done(order);  // Or somebody else did it, or the name was revoked.
  });
}

void Operators::revoke(std::size_t order) {
  const std::string& name = plan_.orders[order].about;
  ask_and_wait(order, peer_for(order), {"POST", "/admins/revoke", {{"name", name}}},
               [this, order, name](const Answer& answer, const std::vector<NodeIndex>& holders) {
                 // It may not have heard yet that anything was granted; in the end, whoever had is
                 // gone.
                 if (answer.status == 404 && all_told()) return done(order);
                 if (answer.status != 200) return again(order, answer.trouble());
                 for (const NodeIndex holder : holders) gatekeeper_.revoked(name, holder);
                 done(order);
               });
}

void Operators::knock(std::size_t order) {
  const std::string& name = plan_.orders[order].about;
  const NodeIndex peer = peer_for(order);
  done(order);
  const auto tokens = gatekeeper_.tokens().find(name);
  if (tokens == gatekeeper_.tokens().end()) return;
  const bool known = gatekeeper_.knows_revoked(name, peer);
  const std::uint64_t incarnation = cluster_.incarnation(peer);
  for (const std::string& token : tokens->second) {
    ask(peer, {"GET", "/", {}, token}, [this, name, peer, known, incarnation](const Answer& said) {
      if (!known || cluster_.incarnation(peer) != incarnation) return;
      if (said.status == 401) coverage_.reach(Mark::kAdminRefused);
      if (said.status == 200) gatekeeper_.let_in(name, peer);
    });
  }
}

void Operators::inspect(const std::vector<NodeIndex>& nodes) {
  const auto rosters = std::make_shared<std::map<NodeIndex, json>>();
  for (const NodeIndex node : nodes) {
    ask(node, {"GET", "/peers", {}}, [this, node, rosters, all = nodes.size()](const Answer& said) {
      if (said.status != 200) return gatekeeper_.silent(node);
      (*rosters)[node] = said.body;
      if (rosters->size() == all) gatekeeper_.check_rosters(*rosters);
    });
    for (const auto& granted : gatekeeper_.tokens()) {
      const std::string& name = granted.first;
      const bool revoked = std::any_of(nodes.begin(), nodes.end(), [&](NodeIndex by) {
        return gatekeeper_.knows_revoked(name, by);
      });
      for (const std::string& token : revoked ? granted.second : std::vector<std::string>{}) {
        ask(node, {"GET", "/", {}, token}, [this, name, node](const Answer& said) {
          if (said.status == 200) gatekeeper_.let_in(name, node);
        });
      }
    }
  }
}

void Operators::forget(std::size_t order) {
  const std::string& channel = plan_.orders[order].about;
  hooks_.on_forget(channel);
  const std::string key = slack::fake::SlackWorkspace::document_key(channel);
  const json body{{"channel", key.substr(key.find('/') + 1)}};
  ask(peer_for(order), {"POST", "/forget", body}, [this, order](const Answer& answer) {
    if (refused_for_now(answer)) return again(order, answer.trouble());
    done(order);  // Or there was nothing to forget.
  });
}

}  // namespace simulation
