#include "simulation/operators/secret_steps.h"

namespace simulation {
namespace {

void ask_about_secret(const StepContext& run, std::size_t step,
                      const AdminClient::Question& question,
                      void (SecretChecker::*acknowledged)(const SecretChecker::Holding&)) {
  const NodeIndex peer = run.steps.peer_for(step);
  if (!run.cluster.machine(peer).running()) return run.steps.retry(step, "the peer is down");
  const SecretChecker::Holding before = run.checker.secrets().holding_of(peer);
  const bool removes = question.method == "DELETE";
  run.admin.ask(peer, question, [&run, step, before, removes, acknowledged](const auto& answer) {
    if (answer.status == 404 && removes) return run.steps.done(step);
    if (answer.status != 200) return run.steps.retry(step, answer.error_text());
    (run.checker.secrets().*acknowledged)(before);
    run.steps.done(step);
  });
}

}  // namespace

void rotate_secret_step(const StepContext& run, std::size_t step) {
  ask_about_secret(run, step, {"POST", "/keys/cluster-secret?assume_upgraded=true", {}},
                   &SecretChecker::rotated);
}

void seal_step(const StepContext& run, std::size_t step) {
  const std::string& subject = run.plan.operator_steps[step].subject;
  AdminClient::Question question{"DELETE", std::string("/api/v1/providers/") + kSealedProvider, {}};
  if (subject != "nothing") {
    question.method = "PATCH";
    // An unanswered attempt can still take effect, so each has its own value.
    const std::uint64_t attempt = run.steps.random_for(step, "sealed value").next();
    question.body = {{"url", "https://pushover.test"},
                     {"token", subject + '-' + std::to_string(attempt)}};
  }
  ask_about_secret(run, step, question, &SecretChecker::changed);
}

}  // namespace simulation
