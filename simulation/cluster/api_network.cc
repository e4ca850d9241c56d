#include "simulation/cluster/api_network.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/fake/picture.h"

namespace simulation {
namespace {

constexpr Duration kLatencyMax = 4s;  // Longer latencies would cause timeouts without any fault.
constexpr std::uint64_t kHundredPercent = 100;
constexpr std::uint64_t kRetryAfterMax = 30;
constexpr Duration kBackoffGrace = 100ms;  // A response may wait this long behind other events.

// Picks one of the errors that Slack documents for `method`.
std::string_view pick_error(std::string_view method, std::uint64_t choice) {
  // A permanent error would rightly end the work on a profile.
  if (method.starts_with("users.") || method.starts_with("oauth.")) {
    return choice % 2 == 0 ? "internal_error" : "service_unavailable";
  }
  if (method == "chat.update" && choice % 3 == 0) {
    return choice % 2 == 0 ? "edit_window_closed" : "update_failed";
  }
  constexpr std::array kErrors{"missing_scope", "no_permission", "not_in_channel", "invalid_auth",
                               "team_added_to_org"};
  return kErrors[choice % kErrors.size()];
}

}  // namespace

ApiNetwork::ApiNetwork(const Options& options, Scheduler& scheduler, Coverage& coverage)
    : scheduler_(scheduler), coverage_(coverage), conditions_(options.nodes) {
  slack_.setup().record_payloads = false;  // A long run would keep every version of every board.
  for (NodeIndex node = 0; node < options.nodes; ++node) {
    random_.emplace_back(options.seed, "slack calls", node);
  }
}

void ApiNetwork::reset_conditions() { conditions_.assign(conditions_.size(), {}); }

ApiNetwork::Outcome ApiNetwork::draw_outcome(NodeIndex from) {
  const SlackConditions& conditions = conditions_[from];
  RandomStream& random = random_[from];
  if (conditions.down && conditions.refuses_connections) return Outcome::kRefused;
  if (conditions.down) return random.chance(1, 2) ? Outcome::kLost : Outcome::kRefused;
  if (random.chance(conditions.error_percent, kHundredPercent)) return Outcome::kError;
  if (random.chance(conditions.limited_percent, kHundredPercent)) return Outcome::kLimited;
  if (random.chance(conditions.failed_percent, kHundredPercent)) {
    return random.chance(1, 4) ? Outcome::kFailedDone : Outcome::kFailed;
  }
  if (!random.chance(conditions.lost_percent, kHundredPercent)) return Outcome::kReached;
  return random.chance(1, 2) ? Outcome::kLostDone : Outcome::kLost;
}

std::string ApiNetwork::rate_limit_scope(const node::ApiCall& call) {
  std::string text(call.method);
  // Limits are per workspace, and the workspace of an OAuth code is unknown until it is exchanged.
  if (call.method == "oauth.v2.access" && !call.body.contains("refresh_token")) {
    return text + " with a code";
  }
  if (call.method != "chat.postMessage") return text;
  const auto arguments = slack::parse_json(call.body);
  return arguments ? text + " in " + slack::string_at(*arguments, "channel") : text;
}

void ApiNetwork::call(NodeIndex from, std::uint64_t epoch, node::ApiCall call, OnAnswer deliver,
                      Duration commit_wait) {
  ++calls_;
  if (call.method == "conversations.info") ++lookups_;
  const RateLimitKey key{from, epoch, rate_limit_scope(call)};
  const auto backoff = backoffs_.find(key);
  const Time now = scheduler_.now();
  const bool early = backoff != backoffs_.end() && now - commit_wait > backoff->second.from &&
                     now < backoff->second.until;
  if (backoff != backoffs_.end() && !backoff->second.checked) {
    const bool within_grace = !early && now < backoff->second.until;
    backoff->second.checked = coverage_.runs_unless(within_grace, Check::kRetryAfterIsObeyed);
  }
  if (early && early_call_.empty()) {
    early_call_ = std::string(1, letter_of(from)) + " calls " + std::get<2>(key) + " " +
                  to_text(backoff->second.until - now) + " too early";
  }
  const OnAnswer on_answer = [this, key, deliver = std::move(deliver)](node::ApiAnswer answer) {
    // A node's clock may run 1% fast.
    if (answer.status == 429) {
      const Time received_at = scheduler_.now();
      backoffs_[key] = {received_at + kBackoffGrace, received_at + answer.retry_after * 98 / 100};
    }
    deliver(std::move(answer));
  };
  RandomStream& random = random_[from];
  const Outcome outcome = draw_outcome(from);
  if (on_sending_) on_sending_(from, call, outcome == Outcome::kError);
  Duration out = std::min(latency_min_ + random.exponential(latency_mean_), kLatencyMax);
  const Duration back = std::min(latency_min_ + random.exponential(latency_mean_), kLatencyMax);
  if (outcome == Outcome::kLost || outcome == Outcome::kLostDone) {
    coverage_.reach(outcome == Outcome::kLost ? CoveragePoint::kCallLost
                                              : CoveragePoint::kCallDoneUnanswered);
    scheduler_.after(kTimeout, [on_answer, id = call.call] { on_answer({id}); });
    if (outcome == Outcome::kLost) return;
    out += random.between(0us, kDoneWithin - kLatencyMax);  // The request was delayed in transit.
  }
  scheduler_.after(out,
                   [this, sent = ExecutedCall{from, epoch, now, std::move(call)}, outcome, back,
                    on_answer]() mutable { arrive(std::move(sent), outcome, back, on_answer); });
}

void ApiNetwork::arrive(ExecutedCall sent, Outcome outcome, Duration back,
                        const OnAnswer& on_answer) {
  slack::fake::WebReply reply;
  switch (outcome) {
    case Outcome::kLimited: {
      coverage_.reach(CoveragePoint::kCallLimited);
      const auto wait = 1 + static_cast<std::uint64_t>(back.count()) % kRetryAfterMax;
      reply = {429, std::chrono::seconds(wait), R"({"ok":false,"error":"ratelimited"})"};
      break;
    }
    case Outcome::kFailedDone:
      static_cast<void>(perform(sent));
      [[fallthrough]];
    case Outcome::kFailed:
      coverage_.reach(CoveragePoint::kCallFailed);
      reply = {503, {}, "<html>Server Error</html>"};
      break;
    case Outcome::kError: {
      coverage_.reach(CoveragePoint::kCallRefused);
      const auto error = pick_error(sent.call.method, static_cast<std::uint64_t>(back.count()));
      reply.body = nlohmann::json{{"ok", false}, {"error", error}}.dump();
      if (!sent.call.url.empty()) reply = {404, {}, "expired_url"};
      break;
    }
    case Outcome::kRefused:
      reply.status = 0;
      break;
    case Outcome::kLostDone:
      static_cast<void>(perform(sent));
      return;  // The timeout is already scheduled.
    default:
      coverage_.reach(CoveragePoint::kCallAnswered);
      sent.answered = scheduler_.now() + back;
      reply = perform(sent);
  }
  node::ApiAnswer answer{sent.call.call, reply.status, reply.retry_after, std::move(reply.body),
                         reply.status == 0};
  if (!answer.unsent)
    answer.date = begins_ + std::chrono::floor<std::chrono::seconds>(scheduler_.now());
  scheduler_.after(
      back, [on_answer, answer = std::move(answer)]() mutable { on_answer(std::move(answer)); });
}

slack::fake::WebReply ApiNetwork::perform(ExecutedCall& sent) {
  const node::ApiCall& call = sent.call;
  slack::fake::WebReply reply = slack_.perform(begins_ + scheduler_.now(), call.method, call.body,
                                               call.token, call.image, call.url);
  if (reply.status == 429) ++rate_limited_[std::string(call.method)];
  if (!observers_.empty()) sent.response = reply.body;
  for (const auto& observer : observers_) observer(sent);
  return reply;
}

void ApiNetwork::fetch(NodeIndex from, node::PictureCall call,
                       std::function<void(node::PictureAnswer)> on_answer) {
  const bool local = call.job.origin == slack::PictureOrigin::kUpload;
  const Outcome outcome = local ? Outcome::kReached : draw_outcome(from);
  node::PictureAnswer answer{call.call, {.error = "the download failed", .temporary = true}};
  if (outcome == Outcome::kReached && call.job.source.starts_with("s3://")) {
    answer.outcome = bucket_.fetch_picture(call.job.source);
  } else if (outcome == Outcome::kReached) {
    answer.outcome =
        slack::fake::fetch_picture(slack_, begins_ + scheduler_.now(), call.job, call.token);
  }
  const Duration takes = outcome == Outcome::kLost
                             ? kTimeout
                             : 2 * (latency_min_ + random_[from].exponential(latency_mean_));
  scheduler_.after(takes, [on_answer = std::move(on_answer), answer] { on_answer(answer); });
}

void ApiNetwork::call_s3(NodeIndex from, const node::PostCall& call,
                         std::function<void(node::PostAnswer)> on_answer) {
  const Outcome outcome = draw_outcome(from);
  node::PostAnswer answer{call.call, {.error = "the request failed"}};
  const slack::HttpCall& request = call.request;
  const bool is_for_page = request.write || request.read.value().bucket == status_bucket_.name;
  if (outcome == Outcome::kReached)
    answer.result = (is_for_page ? status_bucket_ : bucket_).answer(request);
  if (request.write && (outcome == Outcome::kLostDone || outcome == Outcome::kFailedDone)) {
    scheduler_.after(random_[from].exponential(kTimeout),
                     [this, request] { std::ignore = status_bucket_.answer(request); });
  }
  const Duration takes = outcome == Outcome::kLost
                             ? kTimeout
                             : 2 * (latency_min_ + random_[from].exponential(latency_mean_));
  scheduler_.after(takes, [on_answer = std::move(on_answer), answer] { on_answer(answer); });
}

void ApiNetwork::check_rate_limits(Duration length, Verdict& verdict) const {
  // Some 429s are expected: both sides of a partition make calls, and a new owner does not know the
  // previous owner's calls.
  constexpr std::uint64_t kLimitedMax = 10;
  const Time now = scheduler_.now();
  if (!early_call_.empty()) {
    verdict.fail({Check::kRetryAfterIsObeyed, early_call_, now});
  }
  if (calls_ > 0) coverage_.ran(Check::kRateLimitsAreKept);
  std::uint64_t refused = 0;
  std::string methods;
  for (const auto& [method, count] : rate_limited_) {
    refused += count;
    methods.append(" ").append(method).append("=").append(std::to_string(count));
  }
  if (refused * 10min > kLimitedMax * (10min + length)) {
    verdict.fail({Check::kRateLimitsAreKept,
                  std::to_string(refused) + " calls were rate-limited:" + methods, now});
  }
}

}  // namespace simulation
