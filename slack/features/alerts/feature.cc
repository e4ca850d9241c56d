#include "slack/features/alerts/feature.h"

#include <algorithm>

#include "slack/domain/alert/index.h"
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
#include "slack/features/alerts/repairs.h"
#include "slack/features/alerts/self/checks.h"
#include "slack/features/alerts/self/monitor.h"
#include "slack/features/alerts/store/expiry.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/hooks/release.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kBeatBodyBytesMax = 16 << 20;  // A job can send its whole log.
// Each waits in memory. With one more, all are stored at once, because a refusal could lose alerts.
constexpr LongKind kLargeDeliveries{"", LongKind::Order::kDeliveries, 4};

// Withholds this peer's heartbeat while no urgent page can be delivered, or no address works.
class OwnHeartbeat final : public work::Ticker {
 public:
  OwnHeartbeat(FeatureContext& context, const SelfMonitor& self) : sender_(context), self_(self) {}

  [[nodiscard]] std::optional<crdt::Instant> tick() override {
    return sender_.tick(self_.why_withheld() != Withheld::kNot);
  }
  [[nodiscard]] const std::string& error() const { return sender_.error(); }

 private:
  HeartbeatSender sender_;
  const SelfMonitor& self_;
};

// Indexes a service's `keys` as soon as its entry changes.
class ServiceKeyIndexer final : public work::Worker {
 public:
  explicit ServiceKeyIndexer(FeatureContext& context) : context_(context) {}

  [[nodiscard]] work::Prefixes follows() const override { return {oncall::kServiceEntries}; }
  bool changed(const work::Change& change) override {
    oncall::index_service_keys(context_,
                               std::string(change.key.substr(oncall::kServiceEntries.size())));
    return true;
  }
  [[nodiscard]] std::optional<crdt::Instant> tick() override { return std::nullopt; }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  FeatureContext& context_;
};

class AlertFeature final : public Feature {
 public:
  explicit AlertFeature(std::shared_ptr<const PagingHealthSource> paging)
      : paging_(std::move(paging)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "alerts",
        .version = kReleaseNumber,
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
    own_heartbeat_.emplace(context, *self_);
    mailbox_.emplace(*setup_);
    services_.emplace(*setup_);
    expiry_.emplace(*setup_, index_.emplace(context));
    repairs_.emplace(*setup_, *index_, *monitor_, *self_);
    service_keys_.emplace(context);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    std::vector<Route> routes = delivery_routes([this](const BeginDelivery& begin) -> RouteHandler {
      return std::bind_front(&AlertFeature::deliver, this, begin);
    });
    const QueryNames beat_parameters = any_parameters({"status", "msg", "wait", "timeout"});
    for (const char* method : {"POST", "GET"}) {
      routes.push_back({method, "/api/v1/alerts/heartbeats/{}", Access::kAlerts,
                        "Receive a heartbeat", with_context(serve_beat), beat_parameters,
                        kBeatBodyBytesMax, kDeliveryHeaders});
      routes.push_back({method, "/api/v1/alerts/heartbeats/{}/{}", Access::kAlerts,
                        "Receive the result of a heartbeat's job", with_context(serve_beat),
                        beat_parameters, kBeatBodyBytesMax, kDeliveryHeaders});
    }
    for (const char* method : {"POST", "GET", "PUT", "PATCH"}) {
      routes.push_back({method, "/v2/heartbeats/{}/ping", Access::kAlerts,
                        "Receive an Opsgenie heartbeat", with_context(serve_opsgenie_ping),
                        beat_parameters, kEventBodyBytesMax, kDeliveryHeaders});
    }
    routes.insert(
        routes.end(),
        {{"GET", kHeartbeatListPath, Access::kViewer, "List the heartbeats",
          with_context(list_heartbeats)},
         {"GET", kSelfWarningsPath, Access::kReader, "What could hide Muster's own trouble",
          [this](const RouteRequest&) {
            return serve_self_warnings(*setup_, self_->why_withheld(), own_heartbeat_->error());
          }},
         {"GET", kMailboxPath, Access::kViewer, "Show whether the mailbox is being read",
          [this](const RouteRequest&) { return mailbox_->serve_status(); }},
         {"POST", kMailboxTestPath, Access::kOperator, "Try the mailbox's settings",
          [this](const RouteRequest&, const Respond& respond) { mailbox_->serve_test(respond); }}});
    std::ranges::move(ServiceDesk::routes(services_), std::back_inserter(routes));
    return routes;
  }

  [[nodiscard]] work::Workers workers() override {
    return {&repairs_.value(), &monitor_.value(), &self_.value(),        &own_heartbeat_.value(),
            &mailbox_.value(), &expiry_.value(),  &service_keys_.value()};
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

  std::shared_ptr<const PagingHealthSource> paging_;
  FeatureContext* context_ = nullptr;
  std::optional<IntakeSetup> setup_;
  std::optional<HeartbeatMonitor> monitor_;
  std::optional<SelfMonitor> self_;
  std::optional<OwnHeartbeat> own_heartbeat_;
  std::optional<Mailbox> mailbox_;
  std::optional<ServiceDesk> services_;
  std::optional<AlertIndex> index_;
  std::optional<AlertExpiry> expiry_;
  std::optional<AlertRepairs> repairs_;
  std::optional<ServiceKeyIndexer> service_keys_;
};

}  // namespace

std::unique_ptr<Feature> make_alert_feature(std::shared_ptr<const PagingHealthSource> paging) {
  return std::make_unique<AlertFeature>(std::move(paging));
}

}  // namespace slack::alerts
