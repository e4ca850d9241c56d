#include "slack/webhooks/feature.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/feature/timeline_key.h"
#include "slack/webhooks/collector.h"
#include "slack/webhooks/listing.h"
#include "slack/webhooks/sender.h"

namespace slack::webhooks {
namespace {

constexpr std::string_view kIncidentRecordPrefix = "tchannel/";

class ListingFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "webhooks",
        .routes = {{"GET", "/api/v1/webhooks", Access::kReader,
                    "the outgoing webhooks and their failures"}},
        .counters = {{kDeliveredCounter, "Events that a webhook endpoint accepted."},
                     {kFailedCounter, "Webhook requests that failed."},
                     {kGivenUpCounter, "Events that no webhook request delivered in time."},
                     {kWithheldCounter, "Events not sent to a webhook, such as private ones."}}};
  }

  void start(FeatureContext& context) override { context_ = &context; }

  void serve(const RouteRequest&, const Respond& respond) override {
    respond(list_endpoints(*context_, [this](const std::string& name) {
      const auto found = endpoints_.find(name);
      return found == endpoints_.end() ? 0 : found->second->backlog().waiting;
    }));
  }

  void add(const std::string& name, const Feature& endpoint) { endpoints_[name] = &endpoint; }
  void count(std::string_view counter) { context_->count(counter); }

 private:
  FeatureContext* context_ = nullptr;
  std::map<std::string, const Feature*> endpoints_;
};

class EndpointFeature final : public Feature {
 public:
  EndpointFeature(const WebhookEndpoint& endpoint, Limits limits, ListingFeature& listing)
      : name_(endpoint.name),
        feature_name_("webhook:" + name_),
        ledger_key_(std::string(kLedgerKeyPrefix) + name_),
        receipt_prefix_(timeline_prefix(ledger_key_)),
        limits_(limits),
        listing_(listing) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = feature_name_,
            .key_prefixes = {kIncidentRecordPrefix, ledger_key_, receipt_prefix_}};
  }

  void start(FeatureContext& context) override {
    parts_ = std::make_unique<Parts>(Pipeline{context, limits_, {}, Ledger(context, name_)},
                                     [this](std::string_view name) { listing_.count(name); });
  }

  bool changed(FeatureContext& context, std::string_view key, std::uint64_t row) override {
    if (key.starts_with(kIncidentRecordPrefix)) {
      return refresh(context) && parts_->collector.collect(key, row);
    }
    if (key == ledger_key_) subscribed_ = false;  // Another peer may have subscribed earlier.
    if (key.starts_with(receipt_prefix_)) parts_->pipeline.outbox.erase(crdt::Bytes(key));
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const override {
    return parts_->collector.oldest_row();
  }

  std::optional<crdt::Instant> tick(FeatureContext& context) override {
    if (!refresh(context)) return context.now().steady + work::kRepairWait;
    std::optional<crdt::Instant> deadline = parts_->collector.tick();
    keep_earliest(deadline, parts_->sender.tick());
    return deadline;
  }

  [[nodiscard]] Backlog backlog() const override {
    return {parts_->pipeline.outbox.size(), {}, {}};
  }

 private:
  struct Parts {
    Parts(Pipeline shared, Sender::Count count)
        : pipeline(std::move(shared)), sender(pipeline, std::move(count)) {}

    Pipeline pipeline;
    Collector collector{pipeline};
    Sender sender;
  };

  // Adopts reloaded settings. Returns false if the endpoint is gone or its ledger is corrupt.
  bool refresh(FeatureContext& context) {
    const auto& endpoints = context.settings().webhooks;
    const auto endpoint = std::ranges::find(endpoints, name_, &WebhookEndpoint::name);
    if (endpoint == endpoints.end()) return false;
    Pipeline& pipeline = parts_->pipeline;
    if (*endpoint != pipeline.endpoint) {
      pipeline.endpoint = *endpoint;
      parts_->sender.retry_now();
      subscribed_ = false;
    }
    if (subscribed_) return true;
    auto subscription = pipeline.ledger.subscribe(*endpoint);
    if (!subscription) return false;
    pipeline.subscription = *std::move(subscription);
    subscribed_ = true;
    return true;
  }

  std::string name_;
  // The manifest refers to these three.
  std::string feature_name_;
  std::string ledger_key_;
  std::string receipt_prefix_;
  Limits limits_;
  ListingFeature& listing_;
  std::unique_ptr<Parts> parts_;
  bool subscribed_ = false;
};

}  // namespace

void add_features(Features& features, const std::vector<WebhookEndpoint>& endpoints,
                  Limits limits) {
  auto listing = std::make_unique<ListingFeature>();
  for (const WebhookEndpoint& endpoint : endpoints) {
    features.push_back(std::make_unique<EndpointFeature>(endpoint, limits, *listing));
    listing->add(endpoint.name, *features.back());
  }
  features.push_back(std::move(listing));
}

}  // namespace slack::webhooks
