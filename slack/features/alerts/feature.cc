#include "slack/features/alerts/feature.h"

#include <algorithm>

#include "crdt/base/deadline.h"
#include "slack/domain/alert/index.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/oncall/service.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/features/alerts/front/deliveries.h"
#include "slack/features/alerts/front/services.h"
#include "slack/features/alerts/heartbeats/monitor.h"
#include "slack/features/alerts/heartbeats/routes.h"
#include "slack/features/alerts/heartbeats/sender.h"
#include "slack/features/alerts/hooks.h"
#include "slack/features/alerts/mail/mailbox.h"
#include "slack/features/alerts/self/checks.h"
#include "slack/features/alerts/self/monitor.h"
#include "slack/features/alerts/show/auto_resolve.h"
#include "slack/features/alerts/show/duplicates.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/expiry.h"
#include "slack/features/alerts/store/follow_up.h"
#include "slack/features/alerts/store/inherited.h"
#include "slack/features/alerts/store/sender_alerts.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/hooks/release.h"
#include "slack/runtime/work/queue.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRepairsWaitingMax = 2000;     // Beyond this, the log waits.
constexpr std::size_t kBeatBodyBytesMax = 16 << 20;  // A job can send its whole log.
constexpr int kRepairAttemptsMax = 8;                // They span about three minutes.
// Each waits in memory. With one more, all are stored at once, because a refusal could lose alerts.
constexpr LongKind kLargeDeliveries{"", LongKind::Order::kDeliveries, 4};
// For an alert that is about to page. Paging waits two seconds for its incident.
constexpr std::chrono::milliseconds kRelistTurn{400};
constexpr std::size_t kRelistTurnsMax = 4;

class AlertFeature final : public Feature {
 public:
  explicit AlertFeature(std::shared_ptr<const PagingHealthSource> paging)
      : paging_(std::move(paging)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "alerts",
        .version = kThisRelease.alerts,
        .key_prefixes = {documents::kAlertGroup.prefix, documents::kIncident.prefix,
                         documents::kKeyedAlert.prefix, documents::kGroupedAlert.prefix,
                         documents::kHeartbeat.prefix, kHeartbeatConfigPrefix,
                         oncall::kSafeguardsDocument, oncall::kServiceEntries,
                         documents::kTrouble.prefix},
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
    self_.emplace(*setup_, *paging_, monitor_->cut_off_page());
    sender_.emplace(context);
    mailbox_.emplace(*setup_);
    services_.emplace(*setup_);
    expiry_.emplace(*setup_, index_.emplace(context));
    repairs_.emplace(context, work::QueuePolicy{.size_max = kRepairsWaitingMax});
  }

  [[nodiscard]] std::vector<Route> routes() override {
    std::vector<Route> routes = delivery_routes([this](const BeginDelivery& begin) -> RouteHandler {
      return std::bind_front(&AlertFeature::deliver, this, begin);
    });
    const QueryNames beat_parameters = any_parameters({"status", "msg", "wait", "timeout"});
    for (const char* method : {"POST", "GET"}) {
      routes.push_back({method, "/api/v1/alerts/heartbeats/{}", Access::kAlerts,
                        "Receive a heartbeat", with_context(serve_beat), beat_parameters,
                        kBeatBodyBytesMax});
      routes.push_back({method, "/api/v1/alerts/heartbeats/{}/{}", Access::kAlerts,
                        "Receive the result of a heartbeat's job", with_context(serve_beat),
                        beat_parameters, kBeatBodyBytesMax});
    }
    for (const char* method : {"POST", "GET", "PUT", "PATCH"}) {
      routes.push_back({method, "/v2/heartbeats/{}/ping", Access::kAlerts,
                        "Receive an Opsgenie heartbeat", with_context(serve_opsgenie_ping),
                        beat_parameters, kEventBodyBytesMax});
    }
    routes.insert(
        routes.end(),
        {{"GET", kHeartbeatListPath, Access::kViewer, "List the heartbeats",
          with_context(list_heartbeats)},
         {"GET", kSelfWarningsPath, Access::kReader, "What could hide Muster's own trouble",
          [this](const RouteRequest&) {
            return serve_self_warnings(*setup_, self_->is_paging_blocked(), sender_->error());
          }},
         {"GET", kMailboxPath, Access::kViewer, "Show whether the mailbox is being read",
          [this](const RouteRequest&) { return mailbox_->serve_status(); }},
         {"POST", kMailboxTestPath, Access::kOperator, "Try the mailbox's settings",
          [this](const RouteRequest&, const Respond& respond) { mailbox_->serve_test(respond); }}});
    std::ranges::move(ServiceDesk::routes(services_), std::back_inserter(routes));
    return routes;
  }

  bool changed(FeatureContext& context, std::string_view key, std::uint64_t row) override {
    if (documents::kHeartbeat.has(key) || key.starts_with(kHeartbeatConfigPrefix)) {
      monitor_->changed(std::string(key.substr(key.rfind('/') + 1)));
      return true;
    }
    if (key == documents::kTrouble.prefix) {
      self_->episodes_changed();
      return true;
    }
    if (key == oncall::kSafeguardsDocument) {
      expiry_->config_changed();
      return true;
    }
    if (key.starts_with(oncall::kServiceEntries)) {
      oncall::index_service_keys(context, std::string(key.substr(oncall::kServiceEntries.size())));
      return true;
    }
    if (repairs_->full()) return false;
    if (!documents::kIncident.has(key)) {
      if (!is_record_key(key) || index_record(std::string(key))) schedule(std::string(key), row);
      return true;
    }
    const auto id = ChannelId::from_key(key);
    const auto document = context.document(std::string(key));
    if (!id || !document) return true;
    const crdt::Leaf* group = id->is_placeholder() ? (*document)->winner(kGroupPath) : nullptr;
    const bool has_group = group != nullptr && documents::kAlertGroup.has(group->value);
    if (has_group) schedule(group->value, row);
    if (has_group || has_had_alerts(**document)) schedule(std::string(key), row);
    if (!has_group) return true;
    monitor_->incident_changed();
    inherit_pages(context, *id);  // At once, or the pager would find them without alerts.
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const override {
    return repairs_->oldest_row();
  }

  std::optional<crdt::Instant> tick(FeatureContext&) override {
    auto deadline = repairs_->run([this](const std::string& key) { repair(key); });
    for (const std::string& key : index_->next_unindexed()) index_stored(key);
    if (!index_->is_complete()) keep_earliest(deadline, context_->now().steady + work::kSlicePause);
    keep_earliest(deadline, monitor_->tick());
    keep_earliest(deadline, self_->tick());
    keep_earliest(deadline, sender_->tick(self_->is_paging_blocked()));
    keep_earliest(deadline, mailbox_->tick());
    keep_earliest(deadline, expiry_->tick());
    return deadline;
  }

  [[nodiscard]] Backlog backlog() const override {
    return {.gauges = {{"heartbeats_missing", "Declared heartbeats that are overdue.",
                        monitor_->missing_count()}}};
  }

 private:
  RouteHandler with_context(RouteResponse (*serve)(FeatureContext&, const RouteRequest&)) {
    return [this, serve](const RouteRequest& request) { return serve(*context_, request); };
  }

  void deliver(const BeginDelivery& begin, const RouteRequest& request, const Respond& respond) {
    const auto finish = [this, caller = request.caller, respond](RouteResponse response) {
      services_->note_delivery(caller, response);
      respond(std::move(response));
    };
    now_or_in_parts(*context_, kLargeDeliveries, finish, begin(*setup_, request));
  }

  // Returns whether the record may need a repair.
  bool index_record(const std::string& key) {
    const auto record = view_record(*context_, key);
    if (!record) return true;
    if (record->details && !record->current().home().is_service())
      index_->add({record->current().incident, key});
    setup_->turns().note(*record);
    self_->record_changed(*record);
    index_sender_alert(*context_, *record);
    // The sender of an alert that a person has closed goes on reporting it.
    index_->set_in_groups(*record, record->firing() || !record->end.closed_by.empty());
    return may_need_repair(*record, closures_of(*context_));
  }

  void index_stored(const std::string& key) {
    if (is_record_key(key)) index_record(key);
    if (!documents::kAlertGroup.has(key)) return;
    const auto group = load_group(*context_, key);
    for (const Episode& episode : group ? group->episodes : std::vector<Episode>()) {
      if (!episode.closed_at) inherit_pages(*context_, episode.incident);
    }
  }

  void schedule(const std::string& key, std::uint64_t row) {
    if (!repairs_->items().contains(key)) repairs_->set_row(key, row);
    // An owner that is out of reach does not have the change.
    const bool is_own = context_->owns(key) || context_->cluster().reachable == 1;
    repairs_->wait_until(key,
                         context_->now().steady + (is_own ? work::kSlicePause : work::kOwnerWait));
  }

  void repair(const std::string& key) {
    bool done = true;
    if (documents::kAlertGroup.has(key)) {
      done = reconcile_group(*context_, setup_->settings(), key) &&
             resolve_after_recovery(*context_, setup_->settings(), *index_, key);
    } else if (is_record_key(key)) {
      done = repair_records(key, {{"", key}}) && recover_with(key);
    } else if (const auto id = ChannelId::from_key(key)) {
      follow_merges(*context_, *id);
      done = repair_incident(*id);
    }
    work::Attempts& attempts = repairs_->at(key);
    if (!done && attempts.fail(context_->now().steady) < kRepairAttemptsMax)
      repairs_->wait_until(key, attempts.retry_at);
  }

  // The alert may be the last of its incident to end, and too many to be on the timeline.
  bool recover_with(const std::string& key) {
    const auto record = view_record(*context_, key);
    if (!record || record->firing() || !record->details) return true;
    const std::string& group = record->current().group;
    return group.empty() || resolve_after_recovery(*context_, setup_->settings(), *index_, group);
  }

  bool repair_incident(const ChannelId& id) {
    const bool is_closed = closures_of(*context_)(id.name()).closure.has_value();
    const bool is_mixed = context_->has_older_peer(kRelease04.alerts);
    if (!is_closed && !is_mixed) return true;
    const std::vector<AlertIndex::Row> rows = index_->rows_of(id);
    for (std::size_t i = 0; is_mixed && i < rows.size(); ++i)
      copy_noted_resolution(*context_, rows[i].key);
    return !is_closed || repair_records(id.incident_key(), rows);
  }

  // `item` is the key in the queue.
  bool repair_records(const std::string& item, const std::vector<AlertIndex::Row>& rows) {
    const auto loaded = setup_->config();
    if (!loaded) return false;
    const AlertConfig* config = *loaded;
    const IncidentLookup incidents = closures_of(*context_);
    const auto turn = kRelistTurn * std::min(context_->owner_rank(item).index, kRelistTurnsMax);
    bool done = true;
    for (const AlertIndex::Row& row : rows) {
      const auto again = repair_alert(*context_, *config, row.key, incidents);
      done &= again.has_value();
      if (!again || !*again) continue;
      const auto left = std::min<crdt::WallClock::duration>(**again - context_->cluster_time(),
                                                            config->safeguards.mute_after_resolve);
      repairs_->wait_until(item, context_->now().steady + left + turn);
    }
    return done;
  }

  std::shared_ptr<const PagingHealthSource> paging_;
  FeatureContext* context_ = nullptr;
  std::optional<IntakeSetup> setup_;
  std::optional<HeartbeatMonitor> monitor_;
  std::optional<SelfMonitor> self_;
  std::optional<HeartbeatSender> sender_;
  std::optional<Mailbox> mailbox_;
  std::optional<ServiceDesk> services_;
  std::optional<AlertIndex> index_;
  std::optional<AlertExpiry> expiry_;
  std::optional<work::Queue<std::string, work::Attempts>> repairs_;  // Document keys.
};

}  // namespace

std::unique_ptr<Feature> make_alert_feature(std::shared_ptr<const PagingHealthSource> paging) {
  return std::make_unique<AlertFeature>(std::move(paging));
}

}  // namespace slack::alerts
