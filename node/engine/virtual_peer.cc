#include "node/engine/virtual_peer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"

namespace node {

ReplicaConfig virtual_peer_config(const std::string& name, const std::string& token) {
  ReplicaConfig config;
  config.name = config.gossip.cluster = config.signing_secret = name;
  config.admin_tokens = {{"operator", AdminRole::kOperator, hash_token(token)}};
  crdt::Rng rng(crdt::Rng::Seed{1});
  config.gossip.identity = gossip::draw_private_key(rng);
  config.gossip.cluster_secret.emplace().bytes.fill(1);
  config.slack_calls = config.app.has_slack = false;
  return config;
}

VirtualPeer::VirtualPeer(Store& store, ReplicaConfig config, Services services,
                         const crdt::Rng::Seed& seed, const crdt::Now& now)
    : services_(std::move(services)),
      now_(now),
      driver_(store, *this, std::move(config), seed, now) {
  run(Wake{});
}

void VirtualPeer::run(Event event) {
  CHECK(driver_.submit(std::move(event)));
  while (!driver_.idle()) driver_.run_batch(now_);
}

bool VirtualPeer::wake_by(crdt::Instant limit) {
  constexpr Duration kStepMin{100};  // A deadline can be in the past.
  const auto deadline = driver_.wake_at();
  if (!deadline) return false;
  const Duration step = std::max(std::chrono::ceil<Duration>(*deadline - now_.steady), kStepMin);
  if (step > limit - now_.steady) return false;
  skip(step);
  run(Wake{});
  return true;
}

void VirtualPeer::pass(Duration time) {
  const crdt::Instant end = now_.steady + time;
  while (wake_by(end)) continue;
  skip(std::chrono::ceil<Duration>(end - now_.steady));
}

void VirtualPeer::perform(Effects&& effects) {
  for (HttpReply& reply : effects.replies) {
    if (reply.exchange == exchange_) reply_ = std::move(reply);
  }
  for (const ApiCall& call : effects.calls) CHECK(driver_.submit(services_.slack(call, now_)));
  for (const PostCall& call : effects.posts) CHECK(driver_.submit(services_.post(call, now_)));
}

HttpReply VirtualPeer::send(HttpRequest request) {
  request.exchange = exchange_ = {exchange_.value + 1};
  if (request.uuid == Uuid()) request.uuid = {exchange_.value, 1};
  run(std::move(request));
  for (const crdt::Instant limit = now_.steady + std::chrono::seconds(5); !reply_;)
    CHECK(wake_by(limit));
  return *std::exchange(reply_, std::nullopt);
}

HttpRequest VirtualPeer::admin_request(std::string method, std::string target, std::string body,
                                       const std::string& credential) {
  const bool is_token = credential.starts_with("Bearer ");
  return {.listener = Listener::kAdmin,
          .method = std::move(method),
          .target = std::move(target),
          .authorization = is_token ? credential : "",
          .body = std::move(body),
          .cookie = is_token ? "" : credential,
          .csrf = true};
}

}  // namespace node
