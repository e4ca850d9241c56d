#include "slack/features/webhooks/feature.h"
#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>
#include "crdt/base/deadline.h"
#include "slack/base/text/calendar.h"
#include "slack/features/webhooks/alert_events.h"
#include "slack/features/webhooks/collector.h"
#include "slack/features/webhooks/hooks.h"
#include "slack/features/webhooks/ledger.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/runtime/work/ledger.h"

namespace slack::webhooks {
namespace {

constexpr std::size_t kLedgersListedMax = 1'000;  // Includes those of removed endpoints.

nlohmann::json endpoint_json(const std::string& name, const work::DestinationStatus& status) {
  nlohmann::json json = {{"name", name},
                         {"host", status.host},
                         {"events", nlohmann::json::array()},
                         {"waiting", status.waiting},
                         {"last_success_at", nullptr},
                         {"last_failure", nullptr},
                         {"given_up", status.given_up}};
  for (std::size_t at = 0; at < status.filter.size();) {
    const std::string pattern = status.filter.substr(at, status.filter.find(',', at) - at);
    at += pattern.size() + 1;
    json["events"].push_back(pattern);
  }
  if (status.succeeded_at != crdt::WallTime{}) {
    json["last_success_at"] = timestamp_text(status.succeeded_at);
  }
  if (!status.error.empty()) {
    json["last_failure"] = {{"at", timestamp_text(status.failed_at)},
                            {"error", status.error},
                            {"attempts", status.attempts}};
  }
  return json;
}

// The answer to GET /api/v1/webhooks.
// Lists this peer's endpoints, and those that another peer has reported lately and may still have.
// `waiting` returns the size of the outbox of one of this peer's.
RouteResponse list_endpoints(FeatureContext& context,
                             const std::function<std::size_t(const std::string& name)>& waiting) {
  std::map<std::string, work::DestinationStatus> statuses;
  const std::vector<OtherPeer> others = context.peer_facts().others;
  for (const std::string& key :
       context.document_keys(documents::kWebhook.prefix, "", kLedgersListedMax)) {
    const std::string name(documents::kWebhook.name_in(key));
    work::DestinationStatus status = work::Ledger(context, key).status();
    const bool in_use = context.now().wall < status.written_at + 2 * work::kStatusRefresh;
    const auto may_have_it = [&](const OtherPeer& peer) {
      return peer.features.empty() || peer.features.contains("webhook:" + name);
    };
    if (in_use && std::ranges::any_of(others, may_have_it)) statuses[name] = std::move(status);
  }
  for (const WebhookEndpoint& endpoint : context.settings().of<WebhookEndpoints>()) {
    work::DestinationStatus& status = statuses[endpoint.name] =
        work::Ledger(context, ledger_key(endpoint.name)).status();
    status.host = host_of(endpoint);
    status.filter = filter_of(endpoint);
    status.waiting = waiting(endpoint.name);
  }
  nlohmann::json list = nlohmann::json::array();
  for (const auto& [name, status] : statuses) list.push_back(endpoint_json(name, status));
  return json_response({{"webhooks", std::move(list)}});
}

// Indexed by work::OutboxEvent.
constexpr std::array<CounterInfo, 4> kWebhookCounters{{
    {"webhooks_delivered", "Events that a webhook endpoint accepted."},
    {"webhook_attempts_failed", "Webhook requests that failed."},
    {"webhooks_given_up", "Events that no webhook request delivered in time."},
    {"webhooks_withheld", "Events not sent to a webhook, such as private ones."},
}};

class ListingFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "webhooks",
            .counters = {kWebhookCounters.begin(), kWebhookCounters.end()},
            .hooks = webhook_hooks()};
  }

  void start(FeatureContext& context) override { context_ = &context; }

  [[nodiscard]] std::vector<Route> routes() override {
    const auto waiting = [this](const std::string& name) {
      const auto found = endpoints_.find(name);
      return found == endpoints_.end() ? 0 : found->second->backlog().waiting;
    };
    return {{"GET", "/api/v1/webhooks", Access::kReader, "the outgoing webhooks and their failures",
             [this, waiting](const RouteRequest&) { return list_endpoints(*context_, waiting); }}};
  }

  void add(const std::string& name, const Feature& endpoint) { endpoints_[name] = &endpoint; }
  void count(work::OutboxEvent event) {
    context_->count(kWebhookCounters.at(static_cast<std::size_t>(event)).name);
  }

 private:
  FeatureContext* context_ = nullptr;
  std::map<std::string, const Feature*> endpoints_;
};

class EndpointFeature final : public Feature, private work::Worker {
 public:
  EndpointFeature(const WebhookEndpoint& endpoint, const work::OutboxPolicy& policy,
                  ListingFeature& listing)
      : name_(endpoint.name),
        feature_name_("webhook:" + name_),
        ledger_key_(ledger_key(name_)),
        receipt_prefix_(timeline_prefix(ledger_key_)),
        policy_(policy),
        listing_(listing) {}

  [[nodiscard]] Manifest manifest() const override { return {.name = feature_name_, .version = 2}; }

  void start(FeatureContext& context) override {
    const auto count = [this](work::OutboxEvent event) { listing_.count(event); };
    pipeline_.emplace(context, work::Destination{ledger_key_, name_, "webhook " + name_, count},
                      policy_);
    collector_.emplace(*pipeline_);
  }

  [[nodiscard]] work::Workers workers() override { return {this}; }

  [[nodiscard]] Backlog backlog() const override {
    return {pipeline_->outbox.deliveries().size(), {}, {}};
  }

 private:
  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kActivityRecords, documents::kAlertHistory.prefix, ledger_key_,
            receipt_prefix_};
  }

  bool changed(const work::Change& change) override {
    const auto& [key, row, touch] = change;
    if (key.starts_with(documents::kActivityRecords))
      return refresh() && collector_->collect(key, row);
    if (documents::kAlertHistory.has(key))
      return refresh() && collect_alert_events(*pipeline_, cursor_, std::string(key), row);
    if (key == ledger_key_) subscribed_ = false;  // Another peer may have subscribed earlier.
    if (key.starts_with(receipt_prefix_)) pipeline_->outbox.receipt_stored(key);
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return collector_->oldest_row();
  }

  std::optional<crdt::Instant> tick() override {
    if (!refresh()) return pipeline_->now() + work::kRepairWait;
    std::optional<crdt::Instant> deadline = collector_->tick();
    keep_earliest(deadline, pipeline_->outbox.tick());
    return deadline;
  }

  // Adopts reloaded settings. Returns false if the endpoint is gone or its ledger is corrupt.
  bool refresh() {
    FeatureContext& context = pipeline_->context;
    const auto& endpoints = context.settings().of<WebhookEndpoints>();
    const auto endpoint = std::ranges::find(endpoints, name_, &WebhookEndpoint::name);
    if (endpoint == endpoints.end()) return false;
    Pipeline& pipeline = *pipeline_;
    if (*endpoint != pipeline.endpoint) {
      pipeline.endpoint = *endpoint;
      pipeline.outbox.configure(host_of(*endpoint), filter_of(*endpoint));
      subscribed_ = false;
    }
    if (!subscribed_) {
      auto subscription = subscribe(context, *endpoint);
      if (!subscription) return false;
      pipeline.subscription = *std::move(subscription);
      subscribed_ = true;
      settled_ = false;
    }
    settled_ = settled_ || pipeline.start.settle(context, pipeline.subscription,
                                                 context.owner_rank(name_).working);
    return true;
  }

  std::string name_;
  // The manifest and follows() refer to these three.
  std::string feature_name_;
  std::string ledger_key_;
  std::string receipt_prefix_;
  work::OutboxPolicy policy_;
  ListingFeature& listing_;
  std::optional<Pipeline> pipeline_;
  std::optional<Collector> collector_;
  alerts::HistoryCursor cursor_;
  bool subscribed_ = false;
  bool settled_ = false;
};

}  // namespace

void add_features(Features& features, const std::vector<WebhookEndpoint>& endpoints,
                  const work::OutboxPolicy& policy) {
  auto listing = std::make_unique<ListingFeature>();
  for (const WebhookEndpoint& endpoint : endpoints) {
    features.push_back(std::make_unique<EndpointFeature>(endpoint, policy, *listing));
    listing->add(endpoint.name, *features.back());
  }
  features.push_back(std::move(listing));
}

}  // namespace slack::webhooks
