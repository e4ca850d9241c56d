#include "simulation/operators/access_steps.h"

#include <algorithm>

#include "simulation/operators/write_concern.h"
#include "slack/fake/workspace.h"

namespace simulation {

using nlohmann::json;

void AccessSteps::grant(std::size_t step) {
  const std::string& name = run_.plan.operator_steps[step].subject;
  RandomStream random = run_.steps.random_for(step, "admin token");
  const std::string token = node::draw_token(random.rng(), name);
  // A request without a response may still take effect, so the token counts as granted.
  run_.checker.granted(name, token);
  const json body{{"name", name},
                  {"role", "reader"},
                  {"hash", crdt::to_hex(gossip::view_of(node::hash_token(token)))}};
  // A refusal means that another operator granted the name, or that it was revoked.
  ask_until_answered(step, {"POST", "/admins/grant", body});
}

void AccessSteps::revoke(std::size_t step) {
  const std::string& name = run_.plan.operator_steps[step].subject;
  ask_and_wait(run_, step, run_.steps.peer_for(step), {"POST", "/admins/revoke", {{"name", name}}},
               [this, step, name](const AdminClient::Response& answer,
                                  const std::vector<NodeIndex>& holders) {
                 // The grant may not have reached this peer yet. Once everything has propagated,
                 // 404 means that the grant was lost.
                 if (answer.status == 404 && run_.steps.fully_propagated())
                   return run_.steps.done(step);
                 if (answer.status != 200) return run_.steps.retry(step, answer.error_text());
                 for (const NodeIndex holder : holders) run_.checker.revoked(name, holder);
                 run_.steps.done(step);
               });
}

void AccessSteps::use_token(std::size_t step) {
  const std::string& name = run_.plan.operator_steps[step].subject;
  const NodeIndex peer = run_.steps.peer_for(step);
  run_.steps.done(step);
  const auto tokens = run_.checker.tokens().find(name);
  if (tokens == run_.checker.tokens().end()) return;
  const bool known = run_.checker.knows_revoked(name, peer);
  const std::uint64_t store_generation = run_.cluster.machine(peer).store_generation();
  for (const std::string& token : tokens->second) {
    run_.admin.ask(
        peer, {"GET", "/", {}, token},
        [this, name, peer, known, store_generation](const AdminClient::Response& response) {
          if (!known || !response.shows_authentication()) return;
          const bool lost = run_.cluster.machine(peer).store_generation() != store_generation;
          if (!run_.coverage.runs_unless(lost, Check::kRevokedTokenIsRefused)) return;
          if (response.status == 401) run_.coverage.reach(CoveragePoint::kAdminRefused);
          if (response.status == 200) run_.checker.revoked_token_accepted(name, peer);
        });
  }
}

void AccessSteps::forget(std::size_t step) {
  const std::string& channel = run_.plan.operator_steps[step].subject;
  run_.hooks.on_forget(channel);
  const std::string key = slack::fake::SlackWorkspace::document_key(channel);
  const json body{{"channel", key.substr(key.find('/') + 1)}};
  // A refusal means that there was nothing to forget.
  ask_until_answered(step, {"POST", "/forget", body});
}

void AccessSteps::ask_until_answered(std::size_t step, const AdminClient::Question& question) {
  run_.admin.ask(run_.steps.peer_for(step), question, [this, step](const auto& answer) {
    const bool temporary = answer.status == 0 || answer.status == 503;
    if (temporary) return run_.steps.retry(step, answer.error_text());
    run_.steps.done(step);
  });
}

void AccessSteps::try_revoked_tokens(NodeIndex node, const std::vector<NodeIndex>& nodes) {
  for (const auto& granted : run_.checker.tokens()) {
    const std::string& name = granted.first;
    const auto knows = [&](NodeIndex by) { return run_.checker.knows_revoked(name, by); };
    if (std::ranges::none_of(nodes, knows)) continue;
    const auto check = [this, name, node](const AdminClient::Response& response) {
      if (response.shows_authentication()) run_.coverage.ran(Check::kRevokedTokenIsRefused);
      if (response.status == 200) run_.checker.revoked_token_accepted(name, node);
    };
    for (const std::string& token : granted.second) {
      run_.admin.ask(node, {"GET", "/", {}, token}, check);
    }
  }
}

}  // namespace simulation
