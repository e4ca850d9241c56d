#include "simulation/long_run/site/peer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/workspace/inbound/signature.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::seconds kUptimeAtStart{100};
constexpr std::chrono::seconds kReplyWaitMax{5};
constexpr std::chrono::microseconds kWakeStepMin{100};  // A deadline can be in the past.

}  // namespace

nlohmann::json Reply::body() const { return slack::parse_json(text).value_or(nullptr); }

Peer::Peer(Providers& providers, bool has_slack) : providers_(providers), random_(0, "peer") {
  config_.name = "a";
  config_.signing_secret = "signing-secret";
  config_.admin_tokens = {{"operator", node::AdminRole::kOperator,
                           node::hash_token(node::bearer_token(kOperatorCredential))}};
  config_.gossip.cluster = "long-run";
  config_.gossip.identity = gossip::draw_private_key(random_.rng());
  config_.gossip.cluster_secret.emplace().bytes.fill(7);
  config_.slack_calls = config_.app.has_slack = has_slack;
  config_.app.console_url = "https://console.test";
  config_.utc_offset = zone_offset;
  slack::oncall::PagingSettings& paging = config_.app.of<slack::oncall::PagingSettings>() =
      fake_provider_settings();
  paging.providers.erase("ntfy");  // The operator sets it for the cluster.
  paging.providers["telegram"] = {.url = "https://telegram.test", .secret = "7:bot-token"};
  start();
}

crdt::Now Peer::clocks() const { return {crdt::Instant(kUptimeAtStart + now_), wall_time(now_)}; }

void Peer::start() {
  if (is_running()) return;
  node::Performer& performer = *this;
  driver_ = std::make_unique<node::Driver>(store_, performer, config_, random_.seed(), clocks());
  CHECK(driver_->submit(node::Wake{}));
  run_queued();
}

void Peer::run_queued() {
  while (!driver_->idle()) driver_->run_batch(clocks());
}

bool Peer::wake_by(Time limit) {
  const auto deadline = is_running() ? driver_->wake_at() : std::nullopt;
  if (!deadline) return false;
  const Time at = std::chrono::ceil<Time>(deadline->time_since_epoch() - kUptimeAtStart);
  if (std::max(at, now_ + kWakeStepMin) > limit) return false;
  now_ = std::max(at, now_ + kWakeStepMin);
  CHECK(driver_->submit(node::Wake{}));
  run_queued();
  return true;
}

void Peer::advance_to(Time time) {
  while (wake_by(time)) continue;
  now_ = std::max(now_, time);
}

void Peer::perform(node::Effects&& effects) {
  for (node::HttpReply& reply : effects.replies) {
    if (reply.exchange != exchange_) continue;
    reply_ = {reply.status, std::move(reply.body), {reply.headers.begin(), reply.headers.end()}};
  }
  for (const node::ApiCall& call : effects.calls)
    CHECK(driver_->submit(providers_.answer(call, now_)));
  for (const node::PostCall& call : effects.posts)
    CHECK(driver_->submit(providers_.answer(call, now_)));
}

Reply Peer::send(node::HttpRequest request) {
  if (!is_running()) return {};
  request.exchange = exchange_ = {exchange_.value + 1};
  request.uuid = {random_.next(), 1};
  CHECK(driver_->submit(std::move(request)));
  run_queued();
  for (const Time limit = now_ + kReplyWaitMax; reply_.status == 0;) CHECK(wake_by(limit));
  return std::exchange(reply_, {});
}

Reply Peer::call(const std::string& method, const std::string& target, const nlohmann::json& body,
                 const std::string& credential) {
  const bool is_token = credential.starts_with("Bearer ");
  return send({.listener = node::Listener::kAdmin,
               .method = method,
               .target = target,
               .authorization = is_token ? credential : "",
               .body = body.is_null() ? "" : slack::json_text(body),
               .cookie = is_token ? "" : credential,
               .csrf = true});
}

Reply Peer::command(const std::string& user, const std::string& text) {
  const auto second = std::chrono::floor<std::chrono::seconds>(wall_time(now_).time_since_epoch());
  const std::string body =
      providers_.slack().client().command(wall_time(now_), user, "/ir " + text);
  return send({.method = "POST",
               .target = "/slack/commands",
               .content_type = "application/x-www-form-urlencoded",
               .signatures = {slack::sign(config_.signing_secret, second, body)},
               .timestamps = {std::to_string(second.count())},
               .body = body});
}

Reply Peer::reply_by_text(const std::string& number, const std::string& text) {
  const TwilioCallback callback =
      twilio_callback("/paging/twilio/sms", {{"From", number}, {"Body", text}});
  return send({.method = "POST",
               .target = "/paging/twilio/sms",
               .body = callback.body,
               .other_headers = {{"x-twilio-signature", callback.signature}}});
}

}  // namespace simulation::long_run
