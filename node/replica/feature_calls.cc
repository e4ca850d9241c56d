#include "node/replica/feature_calls.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/base/text/url.h"
#include "slack/runtime/feature/refusal.h"

namespace node {
namespace {

// Per method and installation, so that anonymous requests cannot crowd out other calls.
constexpr std::ptrdiff_t kWaitingCallsMax = 32;
constexpr std::chrono::seconds kCallWaitMax{10};  // A person is waiting for the result.

}  // namespace

FeatureCalls::FeatureCalls(ReplicaCore& core, SlackCalls& calls, slack::FeatureContext& context)
    : core_(core), calls_(calls), tokens_(context) {}

bool FeatureCalls::call(const slack::CallTarget& target, std::string arguments,
                        slack::OnCallResult on_result) {
  const slack::Account bot{target.installation};
  const std::string installed = target.uses_bot() ? tokens_.access_token(bot) : "";
  return calls_.call(
      core_.now.steady, target, installed, std::move(arguments),
      [this, bot, installed, on_result = std::move(on_result)](const slack::ApiOutcome& outcome) {
        tokens_.erase_if_revoked(bot, installed, outcome);
        if (on_result) on_result(outcome);
      });
}

void FeatureCalls::call_soon(const slack::CallTarget& target, std::string arguments,
                             slack::OnCallResult on_result) {
  const auto same_limit = [&](const Waiting& other) {
    return other.target.method == target.method && other.target.installation == target.installation;
  };
  const bool full = std::ranges::count_if(waiting_, same_limit) >= kWaitingCallsMax;
  waiting_.push_back({target, std::move(arguments), std::move(on_result),
                      full ? crdt::Instant::min() : core_.now.steady + kCallWaitMax});
}

std::optional<crdt::Instant> FeatureCalls::flush() {
  std::optional<crdt::Instant> deadline;
  // Callbacks may append to the list.
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const crdt::Instant at = next_call_at(next->target);
    if (at > core_.now.steady && at <= next->until) {
      keep_earliest(deadline, at);
      ++next;
      continue;
    }
    if (at > next->until || !call(next->target, std::move(next->arguments), next->on_result)) {
      const bool is_limited = calls_.is_rate_limited(core_.now.steady, next->target);
      if (core_.config.slack_calls && next->target.method.starts_with("views.")) {
        core_.note(Level::kWarning, {},
                   std::string(next->target.method) + " was not sent in " +
                       next->target.installation + ": " +
                       (is_limited ? "Slack's rate limit has been reached"
                                   : "Slack is unreachable, or too many calls are waiting"));
      }
      next->on_result(is_limited ? slack::ApiOutcome{slack::ApiVerdict::kRateLimited, "ratelimited"}
                                 : slack::ApiOutcome{slack::ApiVerdict::kUnsent, "not sent"});
    }
    next = waiting_.erase(next);
  }
  return deadline;
}

void FeatureCalls::convert_picture(const std::string& installation, slack::PictureJob job,
                                   slack::OnPicture on_result) {
  const ApiCallId id = calls_.draw_id();
  const bool needs_token = job.origin == slack::PictureOrigin::kSlackFile;
  core_.effects.pictures.push_back(
      {id, std::move(job), needs_token ? tokens_.access_token({installation}) : ""});
  pictures_.emplace(id, std::move(on_result));
}

void FeatureCalls::complete(const PictureAnswer& answer) {
  if (const auto entry = pictures_.extract(answer.call)) entry.mapped()(answer.outcome);
}

void FeatureCalls::request(slack::HttpCall call, slack::OnHttpResult on_result) {
  const ApiCallId id = calls_.draw_id();
  posts_.emplace(id, [this, server = std::string(slack::server_of_url(call.url)),
                      secrets = slack::secrets_of(call), is_for_s3 = call.is_for_s3(),
                      is_for_mailbox = call.mailbox.has_value(),
                      on_result = std::move(on_result)](const slack::HttpResult& result) {
    core_.isolation_watch.note_connection(core_.now.steady, server,
                                          result.status != 0 || !result.unsent);
    // Those bodies are data. Any other can refuse, even with the status 200.
    if (is_for_s3 || (is_for_mailbox && result.status == 200)) return on_result(result);
    slack::HttpResult explained = result;
    explained.reason = slack::reason_in(result.body, secrets);
    on_result(explained);
  });
  core_.effects.posts.push_back({id, std::move(call)});
}

void FeatureCalls::complete(const PostAnswer& answer) {
  if (const auto entry = posts_.extract(answer.call)) entry.mapped()(answer.result);
}

}  // namespace node
