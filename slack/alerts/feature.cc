#include "slack/alerts/feature.h"

#include <nlohmann/json.hpp>

#include "slack/alerts/dry_run.h"
#include "slack/alerts/hooks.h"
#include "slack/alerts/intake.h"
#include "slack/alerts/reconcile.h"
#include "slack/alerts/rules.h"
#include "slack/alerts/unmatched.h"
#include "slack/incident/links/links.h"
#include "slack/incident/settings/store.h"
#include "slack/incident/vocabulary/alert_source.h"
#include "slack/json/json_reader.h"
#include "slack/text/ascii.h"
#include "slack/work/queue.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kAlertmanagerPath = "/api/v1/alerts/alertmanager";
constexpr std::string_view kGrafanaPath = "/api/v1/alerts/grafana";
constexpr std::string_view kDryRunPath = "/api/v1/alert-rules/test";
// Grafana's default body repeats every alert in its message, and takes up to 8 KiB for each.
constexpr std::size_t kAlertBodyBytesMax = 16 << 20;
constexpr std::size_t kDryRunBodyBytesMax = 1 << 20;
constexpr std::size_t kRepairsWaitingMax = 2000;  // Beyond this, the log waits.
constexpr int kRepairAttemptsMax = 8;             // They span about three minutes.

// Refuses what `muster apply` would refuse.
crdt::Result<Rules> parse_tried_rules(const std::string& json) {
  const auto valid = alert_hooks().validate(kRulesKey, json);
  return valid ? parse_rules(json) : valid.error();
}

class AlertFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {
        .name = "alerts",
        .version = kTokenGroupsVersion,
        .routes = {{"POST", kAlertmanagerPath, Access::kAlerts, "Receive alerts from Alertmanager",
                    kAlertBodyBytesMax},
                   {"POST", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana",
                    kAlertBodyBytesMax},
                   {"PUT", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana",
                    kAlertBodyBytesMax},
                   {"POST", kDryRunPath, Access::kOperator,
                    "Show what a delivery would do; ?source=alertmanager|grafana&token=NAME",
                    kDryRunBodyBytesMax}},
        .key_prefixes = {kGroupKeyPrefix, kUnmatchedKey, kChannelKeyPrefix},
        .initial_rows = 10'000,  // As for boards.
        .counters = {{"alert_deliveries", "Deliveries of alerts that were accepted."},
                     {"alert_deliveries_invalid", "Deliveries of alerts that had an invalid body."},
                     {"alert_deliveries_ignored", "Deliveries in which rules ignored every alert."},
                     {"alert_deliveries_capped",
                      "Deliveries that went to the summary of an alert storm."},
                     {"alert_incidents_opened", "Incidents that alerts opened."},
                     {"alert_incidents_merged",
                      "Duplicate incidents of an alert group that were merged."},
                     {"alerts_fired", "Firing alerts that were put on a timeline."},
                     {"alerts_resolved", "Resolved alerts that were put on a timeline."}},
        .hooks = alert_hooks()};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    repairs_.emplace(context, work::QueuePolicy{.size_max = kRepairsWaitingMax});
  }

  void serve(const RouteRequest& request, const Respond& respond) override {
    const bool dry_run = request.route.path == kDryRunPath;
    const std::string source = dry_run ? to_lower(request.query.at("source")) : "";
    if (!source.empty() && source != "alertmanager" && source != "grafana") {
      return respond(error_response(400, "source must be alertmanager or grafana"));
    }
    const auto payload = parse_payload(request.body);
    if (!payload) {
      if (!dry_run) context_->count("alert_deliveries_invalid");
      return respond(error_response(400, payload.error().message));
    }
    // A dry run can bring rules that are not stored yet.
    const nlohmann::json tried =
        dry_run ? child(parse_json(request.body).value_or(nullptr), "try") : nullptr;
    const auto rules = tried.is_null() ? read_rules() : parse_tried_rules(json_text(tried));
    if (!rules) return respond(error_response(tried.is_null() ? 503 : 400, rules.error().message));
    const Settings settings = current_settings();
    const bool grafana = request.route.path == kGrafanaPath || source == "grafana";
    const std::string_view token = dry_run ? request.query.at("token") : "";
    const Intake intake{
        {*context_, settings, std::string(grafana ? kGrafanaActor : kAlertmanagerActor), dry_run},
        *rules,
        token.empty() ? request.caller.name : std::string(token)};
    const auto receipt = receive(intake, *payload);
    if (!receipt) return respond(error_response(503, receipt.error().message));
    nlohmann::json body{
        {"action", action_name(receipt->action)},
        {"incident", receipt->incident ? nlohmann::json(receipt->incident->name()) : nullptr}};
    if (dry_run) {
      body["alerts"] = explain_alerts(intake, *payload);
    } else {
      count_delivery(receipt->action);
    }
    respond(json_response(body));
  }

  bool changed(FeatureContext& context, std::string_view key, std::uint64_t row) override {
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
    return repairs_->run([this](const std::string& key) { repair(key); });
  }

 private:
  Settings current_settings() {
    Settings settings = settings_.get(*context_);
    settings.declare = {};  // The permission restricts people.
    return settings;
  }

  void count_delivery(IntakeAction action) {
    context_->count("alert_deliveries");
    if (action == IntakeAction::kIgnored) context_->count("alert_deliveries_ignored");
    if (action == IntakeAction::kCapped) context_->count("alert_deliveries_capped");
  }

  // Invalid rules, which an older peer may have accepted, must not keep alerts out.
  crdt::Result<Rules> read_rules() {
    const auto document = context_->document("config/" + std::string(kRulesKey));
    if (!document) return document.error();
    auto rules = parse_rules(config_value(**document));
    if (rules) return rules;
    context_->warn("ignored the invalid config key " + std::string(kRulesKey) + ": " +
                   rules.error().message);
    return Rules{};
  }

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
    } else if (key.starts_with(kGroupKeyPrefix)) {
      if (reconcile_group(*context_, current_settings(), key)) return;
      work::Attempts& attempts = repairs_->at(key);
      if (attempts.fail(context_->now().steady) < kRepairAttemptsMax) {
        repairs_->wait_until(key, attempts.retry_at);
      }
    } else if (const auto id = ChannelId::from_key(key)) {
      follow_merges(*context_, *id);
    }
  }

  FeatureContext* context_ = nullptr;
  SettingsCache settings_;
  std::optional<work::Queue<std::string, work::Attempts>> repairs_;  // Document keys.
};

}  // namespace

std::unique_ptr<Feature> make_alert_feature() { return std::make_unique<AlertFeature>(); }

}  // namespace slack::alerts
