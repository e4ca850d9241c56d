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
                     OperatorChecker& checker, Hooks hooks)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      operator_checker_(checker),
      hooks_(std::move(hooks)),
      random_(plan.options.seed, "operators"),
      seed_(operator_seed(plan.options.seed)),
      states_(plan.operator_steps.size()) {
  for (NodeIndex node = 0; node < plan.options.members; ++node) {
    suffixes_[letter_of(node)] = public_key_of(identity_of(plan.options.seed, node, 0));
  }
}

void Operators::schedule() {
  for (std::size_t i = 0; i < plan_.operator_steps.size(); ++i) {
    ++open_;
    scheduler_.at(plan_.operator_steps[i].at, [this, i] { execute(i); });
  }
}

bool Operators::fault_free() const { return scheduler_.now() > busy_until_; }

bool Operators::fully_propagated() const {
  return expedited_ && scheduler_.now() > *expedited_ + kRecoveryTime;
}

NodeIndex Operators::machine_of(std::size_t step) const {
  return static_cast<NodeIndex>(plan_.operator_steps[step].subject.front() - 'a');
}

// Operators, like load balancers, contact only serving peers.
NodeIndex Operators::peer_for(std::size_t step) const {
  const std::vector<NodeIndex>& peers = plan_.operator_steps[step].peers;
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const NodeIndex peer = peers[(states_[step].tries + i) % peers.size()];
    if (cluster_.placement().role(peer) == MachineRole::kServing) return peer;
  }
  return cluster_.placement().route(peers.front());
}

void Operators::execute(std::size_t step) {
  const OperatorAction kind = plan_.operator_steps[step].kind;
  if (is_about_machine(kind)) busy_until_ = scheduler_.now() + kRecoveryTime;
  switch (kind) {
    case OperatorAction::kInvite:
      return invite(step);
    case OperatorAction::kJoin:
      return join(step);
    case OperatorAction::kDrain:
      return change_state(step, gossip::RosterState::kDraining);
    case OperatorAction::kActivate:
      return change_state(step, gossip::RosterState::kActive);
    case OperatorAction::kRemove:
    case OperatorAction::kForceRemove:
      return change_state(step, gossip::RosterState::kRemoved);
    case OperatorAction::kGrant:
      return grant(step);
    case OperatorAction::kRevoke:
      return revoke(step);
    case OperatorAction::kUseToken:
      return use_token(step);
    case OperatorAction::kForget:
      return forget(step);
    case OperatorAction::kExport:
      return write_file(step);
    case OperatorAction::kImport:
      return import_file(step);
  }
}

void Operators::done(std::size_t step) {
  if (!std::exchange(states_[step].done, true)) --open_;
}

void Operators::retry(std::size_t step, const std::string& why) {
  State& state = states_[step];
  state.last_error = why;
  coverage_.reach(Mark::kOperatorStepRetried);
  ++state.tries;
  const Duration pause = expedited_ ? kExpeditedPause : random_.between(kPauseMin, kPauseMax);
  scheduler_.after(pause, [this, step] {
    if (!states_[step].done) execute(step);
  });
}

std::string Operators::unfinished_steps() const {
  std::string text;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    if (states_[i].done) continue;
    text += (text.empty() ? "" : "; ") + description_of(plan_.operator_steps[i]) + ": " +
            states_[i].last_error;
  }
  return text;
}

void Operators::ask(NodeIndex peer, const Question& question, OnAnswer then) {
  node::HttpRequest request;
  request.listener = node::Listener::kAdmin;
  request.method = question.method;
  request.target = question.target;
  if (question.cookie.empty()) request.authorization = "Bearer " + question.token;
  request.cookie = question.cookie;
  request.csrf = true;
  request.idempotency_key = question.idempotency_key;
  request.uuid = {0, ++requests_sent_};
  if (!question.body.is_null()) request.body = question.body.dump();
  const auto over = std::make_shared<bool>(false);
  const auto once = [over, then = std::move(then)](const Answer& answer) {
    if (!std::exchange(*over, true)) then(answer);
  };
  scheduler_.after(kAnswerWithin, [once] { once({}); });
  audit_ledger_.sent(request, peer, cluster_.machine(peer).store_generation());
  const node::Uuid uuid = request.uuid;
  cluster_.machine(peer).process().request(
      std::move(request), [this, uuid, once](const auto& reply) {
        if (!reply) return once({});
        Answer answer{reply->status, json::parse(reply->body, nullptr, false)};
        audit_ledger_.answered(uuid, answer.status, answer.body);
        for (const auto& [name, value] : reply->headers) {
          if (name == "Set-Cookie") answer.cookie = value.substr(0, value.find(';'));
        }
        once(answer);
      });
}

std::string Operators::Answer::error_text() const {
  if (status == 0) return "no answer";
  return body.is_object() ? body.value("error", "") : "";
}

// --- Admins and channels ---

namespace {

// Whether a retry on another peer or at a later time may succeed.
bool is_temporary_failure(const Operators::Answer& answer) {
  return answer.status == 0 || answer.status == 503;
}

}  // namespace

void Operators::grant(std::size_t step) {
  const std::string& name = plan_.operator_steps[step].subject;
  RandomStream random(plan_.options.seed, "admin token", step << 16 | states_[step].tries);
  const std::string token = node::draw_token(random.rng(), name);
  // A request without a response may still take effect, so the token counts as granted.
  operator_checker_.granted(name, token);
  const json body{{"name", name},
                  {"role", "reader"},
                  {"hash", crdt::to_hex(gossip::view_of(node::hash_token(token)))}};
  ask(peer_for(step), {"POST", "/admins/grant", body}, [this, step](const Answer& answer) {
    if (is_temporary_failure(answer)) return retry(step, answer.error_text());
    done(step);  // A refusal means that another operator granted the name, or that it was revoked.
  });
}

void Operators::revoke(std::size_t step) {
  const std::string& name = plan_.operator_steps[step].subject;
  ask_and_wait(step, peer_for(step), {"POST", "/admins/revoke", {{"name", name}}},
               [this, step, name](const Answer& answer, const std::vector<NodeIndex>& holders) {
                 // The grant may not have reached this peer yet. Once everything has propagated,
                 // 404 means that the grant was lost.
                 if (answer.status == 404 && fully_propagated()) return done(step);
                 if (answer.status != 200) return retry(step, answer.error_text());
                 for (const NodeIndex holder : holders) operator_checker_.revoked(name, holder);
                 done(step);
               });
}

void Operators::use_token(std::size_t step) {
  const std::string& name = plan_.operator_steps[step].subject;
  const NodeIndex peer = peer_for(step);
  done(step);
  const auto tokens = operator_checker_.tokens().find(name);
  if (tokens == operator_checker_.tokens().end()) return;
  const bool known = operator_checker_.knows_revoked(name, peer);
  const std::uint64_t store_generation = cluster_.machine(peer).store_generation();
  for (const std::string& token : tokens->second) {
    ask(peer, {"GET", "/", {}, token},
        [this, name, peer, known, store_generation](const Answer& response) {
          if (!known || !response.shows_authentication()) return;
          const bool lost = cluster_.machine(peer).store_generation() != store_generation;
          if (!coverage_.runs_unless(lost, Check::kRevokedTokenIsRefused)) return;
          if (response.status == 401) coverage_.reach(Mark::kAdminRefused);
          if (response.status == 200) operator_checker_.revoked_token_accepted(name, peer);
        });
  }
}

void Operators::inspect(const std::vector<NodeIndex>& nodes) {
  const auto rosters = std::make_shared<std::map<NodeIndex, json>>();
  for (const NodeIndex node : nodes) {
    ask(node, {"GET", "/peers", {}},
        [this, node, rosters, all = nodes.size()](const Answer& response) {
          coverage_.ran(Check::kRosterIsServed);
          if (response.status != 200) return operator_checker_.roster_unanswered(node);
          (*rosters)[node] = response.body;
          if (rosters->size() == all) operator_checker_.check_rosters(*rosters);
        });
    for (const auto& granted : operator_checker_.tokens()) {
      const std::string& name = granted.first;
      const bool revoked = std::any_of(nodes.begin(), nodes.end(), [&](NodeIndex by) {
        return operator_checker_.knows_revoked(name, by);
      });
      for (const std::string& token : revoked ? granted.second : std::vector<std::string>{}) {
        ask(node, {"GET", "/", {}, token}, [this, name, node](const Answer& response) {
          if (response.shows_authentication()) coverage_.ran(Check::kRevokedTokenIsRefused);
          if (response.status == 200) operator_checker_.revoked_token_accepted(name, node);
        });
      }
    }
  }
}

void Operators::forget(std::size_t step) {
  const std::string& channel = plan_.operator_steps[step].subject;
  hooks_.on_forget(channel);
  const std::string key = slack::fake::SlackWorkspace::document_key(channel);
  const json body{{"channel", key.substr(key.find('/') + 1)}};
  ask(peer_for(step), {"POST", "/forget", body}, [this, step](const Answer& answer) {
    if (is_temporary_failure(answer)) return retry(step, answer.error_text());
    done(step);  // A refusal means that there was nothing to forget.
  });
}

}  // namespace simulation
