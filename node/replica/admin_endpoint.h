// Serves the admin API (node/admin/api.h), and feeds its streams.
#pragma once

#include <functional>
#include <optional>

#include "node/admin/removal.h"
#include "node/admin/streams.h"
#include "node/replica/core.h"
#include "node/replica/feature_routes.h"

namespace node {

class AdminEndpoint {
 public:
  AdminEndpoint(ReplicaCore& core, FeatureRoutes& routes, HeldReplies& held,
                std::function<Status()> status, std::function<SlackState()> slack_state,
                std::function<ClusterHealth()> cluster_health);

  void serve(const HttpRequest& http);
  // See AdminContext::queue_long.
  [[nodiscard]] bool queue_long(const slack::LongKind& kind, AdminWork work);
  void cancel(ExchangeId exchange);
  // Advances the removal of a peer, and ends the sessions of replaced tokens. Call in every batch,
  // before gossip ends it.
  void tick(const crdt::Now& now);
  // Sends what is new for streams. Call at the end of every batch, after all writes.
  void release(crdt::Instant now);

  [[nodiscard]] AdminStreams& streams() { return streams_; }
  [[nodiscard]] bool idle() const { return removal_.idle(); }
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  [[nodiscard]] AdminContext make_context();
  [[nodiscard]] crdt::Result<std::uint64_t> apply(const crdt::Change& change);
  void publish_grants();

  ReplicaCore& core_;
  FeatureRoutes& routes_;
  HeldReplies& held_;
  std::function<Status()> status_;
  std::function<SlackState()> slack_state_;
  std::function<ClusterHealth()> cluster_health_;
  // The end of the log, and the state of the grants, when publish_grants() last ran.
  std::optional<std::uint64_t> grants_checked_at_;
  crdt::VersionVector grants_published_;
  bool has_checked_sessions_ = false;
  AdminStreams streams_{core_.repository, core_.config, core_.effects};
  PendingRemoval removal_{core_.repository, core_.effects};
};

}  // namespace node
