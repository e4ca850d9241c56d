#include "slack/features/alerts/feature.h"

#include "crdt/base/deadline.h"
#include "slack/domain/incident/links/links.h"
#include "slack/features/alerts/events/receive.h"
#include "slack/features/alerts/front/deliveries.h"
#include "slack/features/alerts/heartbeats/monitor.h"
#include "slack/features/alerts/heartbeats/routes.h"
#include "slack/features/alerts/heartbeats/sender.h"
#include "slack/features/alerts/hooks.h"
#include "slack/features/alerts/reconcile.h"
#include "slack/features/alerts/unmatched.h"
#include "slack/runtime/work/queue.h"

namespace slack::alerts {
namespace {

constexpr std::uint16_t kHeartbeatsVersion = 3;   // Older peers must not own a heartbeat.
constexpr std::size_t kRepairsWaitingMax = 2000;  // Beyond this, the log waits.
constexpr int kRepairAttemptsMax = 8;             // They span about three minutes.

std::vector<Route> alert_routes() {
  std::vector<Route> routes = delivery_routes();
  for (const char* method : {"POST", "GET"}) {
    routes.push_back(
        {method, kBeatPath, Access::kAlerts, "Receive a heartbeat", kEventBodyBytesMax});
  }
  routes.push_back({"GET", kHeartbeatListPath, Access::kViewer, "List the heartbeats"});
  return routes;
}

class AlertFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "alerts",
        .version = kHeartbeatsVersion,
        .routes = alert_routes(),
        .key_prefixes = {kGroupKeyPrefix, kUnmatchedKey, kChannelKeyPrefix, kKeyStatePrefix,
                         kBeatKeyPrefix, kHeartbeatConfigPrefix},
        .initial_rows = 10'000,  // As for boards.
        .counters =
            {{"alert_deliveries", "Deliveries of alerts that were accepted."},
             {"alert_deliveries_invalid", "Deliveries of alerts that had an invalid body."},
             {"alert_deliveries_ignored", "Deliveries in which rules ignored every alert."},
             {"alert_deliveries_capped", "Deliveries that went to the summary of an alert storm."},
             {"alert_incidents_opened", "Incidents that alerts opened."},
             {"alert_incidents_merged", "Duplicate incidents of an alert group that were merged."},
             {"alerts_fired", "Firing alerts that were put on a timeline."},
             {"alerts_resolved", "Resolved alerts that were put on a timeline."},
             {"heartbeats_received", "Beats of declared heartbeats that arrived."},
             {"heartbeats_sent", "Heartbeats of this peer that the outside monitor accepted."},
             {"heartbeats_failed", "Heartbeats of this peer that could not be sent."}},
        .hooks = alert_hooks()};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    monitor_.emplace(setup_.emplace(context));
    sender_.emplace(context);
    repairs_.emplace(context, work::QueuePolicy{.size_max = kRepairsWaitingMax});
  }

  void serve(const RouteRequest& request, const Respond& respond) override {
    if (request.route.path == kBeatPath) return respond(serve_beat(*context_, request));
    if (request.route.path == kHeartbeatListPath)
      return respond(list_heartbeats(*context_, request));
    respond(serve_delivery(*setup_, request));
  }

  bool changed(FeatureContext& context, std::string_view key, std::uint64_t row) override {
    if (key.starts_with(kBeatKeyPrefix) || key.starts_with(kHeartbeatConfigPrefix)) {
      monitor_->changed(std::string(key.substr(key.rfind('/') + 1)));
      return true;
    }
    if (repairs_->full()) return false;
    if (!key.starts_with(kChannelKeyPrefix)) {
      schedule(std::string(key), row);
      return true;
    }
    const auto id = ChannelId::from_key(key);
    if (!id || !id->is_placeholder()) return true;
    const auto document = context.document(std::string(key));
    const crdt::Leaf* group = document ? (*document)->winner(kGroupPath) : nullptr;
    if (group == nullptr || !group->value.starts_with(kGroupKeyPrefix)) return true;
    schedule(group->value, row);
    schedule(std::string(key), row);
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const override {
    return repairs_->oldest_row();
  }

  std::optional<crdt::Instant> tick(FeatureContext&) override {
    auto deadline = repairs_->run([this](const std::string& key) { repair(key); });
    keep_earliest(deadline, monitor_->tick());
    keep_earliest(deadline, sender_->tick());
    return deadline;
  }

  [[nodiscard]] Backlog backlog() const override {
    return {.gauges = {{"heartbeats_missing", "Declared heartbeats that are overdue.",
                        monitor_->missing_count()}}};
  }

 private:
  void schedule(const std::string& key, std::uint64_t row) {
    if (repairs_->items().contains(key)) return;
    repairs_->set_row(key, row);
    const bool waits = key != kUnmatchedKey && !context_->owns(key);
    repairs_->wait_until(key,
                         context_->now().steady + (waits ? work::kOwnerWait : work::kSlicePause));
  }

  void repair(const std::string& key) {
    if (key == kUnmatchedKey) {
      const std::uint64_t row = repairs_->items().at(key).row.value();
      for (const std::string& group : groups_with_unmatched(*context_)) schedule(group, row);
    } else if (key.starts_with(kGroupKeyPrefix) || key.starts_with(kKeyStatePrefix)) {
      const auto reconcile = key.starts_with(kGroupKeyPrefix) ? reconcile_group : reconcile_key;
      if (reconcile(*context_, setup_->settings(), key)) return;
      work::Attempts& attempts = repairs_->at(key);
      if (attempts.fail(context_->now().steady) < kRepairAttemptsMax) {
        repairs_->wait_until(key, attempts.retry_at);
      }
    } else if (const auto id = ChannelId::from_key(key)) {
      follow_merges(*context_, *id);
    }
  }

  FeatureContext* context_ = nullptr;
  std::optional<IntakeSetup> setup_;
  std::optional<HeartbeatMonitor> monitor_;
  std::optional<HeartbeatSender> sender_;
  std::optional<work::Queue<std::string, work::Attempts>> repairs_;  // Document keys.
};

}  // namespace

std::unique_ptr<Feature> make_alert_feature() { return std::make_unique<AlertFeature>(); }

}  // namespace slack::alerts
