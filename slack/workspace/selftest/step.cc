#include "slack/workspace/selftest/step.h"

#include "crdt/base/bytes.h"
#include "slack/runtime/feature/refusal.h"
#include "slack/workspace/outbound/scopes.h"

namespace slack::selftest {
namespace {

constexpr int kStepAttemptsMax = 3;
constexpr std::chrono::seconds kOutageWait{15};
constexpr std::chrono::seconds kRateLimitWait{70};  // Slack's lowest limit is one call a minute.
constexpr std::string_view kReportAdvice =
    "send the output of `muster selftest --json` with a bug report.";

std::string scope_remedy(std::string_view scope) {
  return "Add the scope " + reason_in(scope, {}) +
         " under OAuth & Permissions at api.slack.com/apps, and reinstall the app.";
}

// Returns "" unless the error comes from a setting of the app or the workspace, or from its plan.
std::string_view remedy_in_slack(std::string_view error) {
  if (error.starts_with("restricted_action") || error.starts_with("file_upload") ||
      error == "permission_denied" || error == "file_type_not_allowed" ||
      error == "posting_to_channel_denied") {
    return "A setting of the workspace forbids this. Ask a Slack administrator to allow it.";
  }
  if (error == "storage_limit_reached" || error == "message_limit_exceeded")
    return "The workspace has reached a limit of Slack's free plan. Ask a Slack administrator.";
  if (error == "not_enabled" || error == "messages_tab_disabled")
    return "Turn on the Home tab and the Messages tab under App Home at api.slack.com/apps.";
  return "";
}

std::string remedy_for_call(std::string_view method, const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kMissingScope) return scope_remedy(outcome.scope);
  if (outcome.verdict == ApiVerdict::kNoAccess) {
    return "Copy the Bot User OAuth Token from OAuth & Permissions at api.slack.com/apps, and run "
           "`muster settings set slack bot_token_file=-`. With OAuth, install the app again.";
  }
  if (outcome.verdict == ApiVerdict::kRateLimited) return "Wait a minute, and run the test again.";
  if (outcome.transient())
    return "Check the firewall, DNS and the proxy between this peer and Slack, and Slack's status.";
  if (const auto remedy = remedy_in_slack(outcome.error); !remedy.empty())
    return std::string(remedy);
  if (outcome.error == "expired_trigger_id")
    return "Slack allows three seconds. Check what delays requests on their way to Muster.";
  if (posts_to_url(method)) return crdt::concat("If it happens again, ", kReportAdvice);
  return crdt::concat("Look the error up at docs.slack.dev/reference/methods/", method,
                      ". If the workspace's settings do not explain it, ", kReportAdvice);
}

StepResult judge_call(Trial& trial, const CallStep& step, const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone || outcome.error == step.accepted_error)
    return step.check ? step.check(trial, outcome) : passed();
  StepResult result = result_of_call(step.method, outcome);
  if (step.by_hand) result.remedy.insert(0, step.by_hand(trial) + ' ');
  return result;
}

// The remark explains why the test has paused.
Finish noting_rate_limit(Finish finish) {
  return [finish = std::move(finish)](const StepResult& result) {
    const bool is_plain_pass = result.state == StepState::kPassed && result.reason.empty();
    finish(is_plain_pass ? passed("It had to wait for Slack's rate limit.") : result);
  };
}

// Only a call that Slack has certainly not executed is repeated.
void attempt_call(Trial& trial, const CallStep& step, const StepCall& call, int attempt,
                  const Finish& finish) {
  const auto on_result = [&trial, step, call, attempt, finish](const ApiOutcome& outcome) {
    trial.called_at = trial.now();
    const bool is_limited = outcome.verdict == ApiVerdict::kRateLimited;
    if ((!is_limited && outcome.verdict != ApiVerdict::kUnsent) || attempt == kStepAttemptsMax)
      return finish(judge_call(trial, step, outcome));
    trial.awaited = [&trial, step, call, attempt,
                     later = is_limited ? noting_rate_limit(finish) : finish,
                     until = trial.now() + (is_limited ? kRateLimitWait : kOutageWait)] {
      if (trial.context.slack().next_call_at(call.target) > trial.now() && trial.now() < until)
        return false;
      attempt_call(trial, step, call, attempt + 1, later);
      return true;
    };
  };
  trial.context.slack().call_soon(call.target, call.arguments, on_result);
}

}  // namespace

std::string Trial::fact(std::string_view name) const {
  const auto found = facts.find(name);
  return found == facts.end() ? "" : found->second;
}

void Trial::keep(const std::string& name, const std::string& value) {
  facts[name] = value;
  store_note(context, run.plan.id, name, value);
}

std::string call_name(std::string_view method, std::string_view variant) {
  return variant.empty() ? std::string(method) : crdt::concat(method, " (", variant, ")");
}

Step step_of(CallStep call) {
  const auto run = [call](Trial& trial, const Finish& finish) {
    auto prepared = call.prepare ? call.prepare(trial) : StepCall();
    if (!prepared) return finish(skipped(prepared.error().message));
    prepared->target.method = call.method;
    if (prepared->target.installation.empty())
      prepared->target.installation = trial.fact(kInstallationFact);
    attempt_call(trial, call, *prepared, 1, finish);
  };
  return {call_name(call.method, call.variant), std::move(call.needs), run, call.cleans_up};
}

Step step_of(std::string name, std::vector<std::string> needs,
             std::function<StepResult(Trial&)> judge) {
  return {std::move(name), std::move(needs),
          [judge = std::move(judge)](Trial& trial, const Finish& finish) { finish(judge(trial)); }};
}

StepResult result_of_call(std::string_view method, const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone) return passed();
  if (outcome.verdict == ApiVerdict::kMissingScope && is_optional_scope(outcome.scope))
    return result_without_scope(outcome.scope);
  if (outcome.error == "plan_upgrade_required" || outcome.error == "paid_teams_only")
    return skipped("Slack offers this only on a paid plan.");
  std::string reason = means_outage(outcome.error) ? "Slack is not answering: " : "Slack answered ";
  reason += reason_in(outcome.error, {});
  if (!outcome.scope.empty()) reason += ", and asks for the scope " + reason_in(outcome.scope, {});
  if (!outcome.detail.empty()) reason += ": \"" + reason_in(outcome.detail, {}) + '"';
  return failed(reason + '.', remedy_for_call(method, outcome));
}

StepResult expect_in_answer(bool holds, const std::string& what) {
  if (holds) return passed();
  return failed("Slack's answer lacks " + what + '.',
                crdt::concat("If it happens again, ", kReportAdvice));
}

StepResult result_without_scope(std::string_view scope) {
  const std::string name = reason_in(scope, {});
  if (is_optional_scope(scope))
    return skipped("The bot token lacks the optional scope " + name + '.');
  return failed("The bot token lacks the scope " + name + '.', scope_remedy(scope));
}

StepResult skipped_for_lack_of(std::string_view fact) {
  if (fact == kPersonFact) return skipped("Nobody takes part. Name yourself with --user.");
  if (fact == kSlackUserFact) return skipped("It needs a person who has a Slack account.");
  return skipped("It needs an earlier step that has not passed.");
}

}  // namespace slack::selftest
