#include "node/replica/admin_endpoint.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"
#include "node/admin/api.h"
#include "node/admin/grants.h"
#include "node/admin/local_sessions.h"
#include "node/replica/slack_calls.h"
#include "node/state/retention.h"
#include "node/web/routes.h"
#include "slack/runtime/feature/documents.h"

namespace node {

AdminEndpoint::AdminEndpoint(ReplicaCore& core, FeatureRoutes& routes, HeldReplies& held,
                             std::function<Status()> status,
                             std::function<SlackState()> slack_state,
                             std::function<ClusterHealth()> cluster_health)
    : core_(core),
      routes_(routes),
      held_(held),
      status_(std::move(status)),
      slack_state_(std::move(slack_state)),
      cluster_health_(std::move(cluster_health)) {}

crdt::Result<std::uint64_t> AdminEndpoint::apply(const crdt::Change& change) {
  if (const auto unavailable = core_.why_unavailable(); !unavailable.empty())
    return crdt::Error(std::string(unavailable));
  if (core_.read_only()) return crdt::Error(std::string(kReadOnlyRefusal));
  const auto outcome = core_.commit(change);
  if (!outcome) return outcome.error();
  if (outcome->applied == crdt::Applied::kTooLarge) {
    return crdt::Error("the change would exceed the size limit of its document");
  }
  if (outcome->applied == crdt::Applied::kDuplicate) return core_.repository.head();
  CHECK(outcome->applied == crdt::Applied::kApplied);
  ++core_.counters.changes;
  return outcome->seq;
}

bool AdminEndpoint::queue_long(const slack::LongKind& kind, AdminWork work) {
  auto part = [this, work = std::move(work)](slack::Budget& budget) {
    AdminContext context = make_context();
    return work(context, budget);
  };
  return core_.long_requests.add(kind, std::move(part), core_.takes_alerts);
}

AdminContext AdminEndpoint::make_context() {
  const auto answer_when_replicated = [this](const AdminRequest& request, std::uint64_t seq,
                                             const WriteConcern& concern, nlohmann::json body) {
    held_.hold_for(concern, seq, {request.http.exchange, 200, kJson, {}, false}, std::move(body));
  };
  return {
      core_.now,
      core_.config,
      core_.repository,
      core_.peer ? &*core_.peer : nullptr,
      core_.effects,
      status_,
      slack_time(core_.slack_clock, core_.now),
      core_.why_unavailable(),
      core_.has_old_copy(),
      [this](const crdt::Change& change) { return apply(change); },
      answer_when_replicated,
      routes_.admin_routes(),
      web_routes(),
      std::bind_front(&FeatureRoutes::dispatch, &routes_),
      streams_,
      removal_,
      std::bind_front(&AdminEndpoint::queue_long, this),
      core_.documents,
      [this](std::uint64_t seq, HttpReply reply) { held_.send_after(seq - 1, std::move(reply)); },
      [this] { return core_.draw_secret(); },
      [this] { return cluster_view(core_); },
      slack_state_,
      nullptr,
      cluster_health_};
}

void AdminEndpoint::serve(const HttpRequest& http) {
  AdminContext context = make_context();
  if (serve_admin(context, http)) return;
  ++core_.counters.admin_refused;
  core_.note(Level::kWarning, http.uuid, "refused an admin request without a valid token");
}

void AdminEndpoint::tick(const crdt::Now& now) {
  if (!core_.peer) return;
  removal_.tick(now, *core_.peer);
  // A peer that has lost its store learns of its earlier sessions only when it has caught up.
  if (has_checked_sessions_ || !core_.is_current()) return;
  const auto change = end_replaced_sessions(core_.config, core_.repository, now.wall);
  has_checked_sessions_ = change && (change->deltas.empty() || apply(*change));
}

void AdminEndpoint::publish_grants() {
  crdt::ReadView& repository = core_.repository;
  if (std::exchange(grants_checked_at_, repository.head()) == repository.head()) return;
  const std::string key = slack::documents::kGrants.key();
  const auto version = repository.version(key);
  if (!version || *version == grants_published_) return;
  const auto grants = repository.copy_of(key);
  if (!grants) return;
  grants_published_ = *version;
  core_.effects.granted = granted_tokens(*grants);
}

void AdminEndpoint::release(crdt::Instant now) {
  publish_grants();
  if (!streams_.empty()) streams_.tick(now, core_.why_unavailable());
}

void AdminEndpoint::cancel(ExchangeId exchange) {
  streams_.cancel(exchange);
  removal_.cancel(exchange);
}

std::optional<crdt::Instant> AdminEndpoint::wake_at() const {
  std::optional<crdt::Instant> at = streams_.wake_at(core_.now.steady);
  if (core_.peer) keep_earliest(at, removal_.wake_at(core_.now.steady, *core_.peer));
  return at;
}

}  // namespace node
