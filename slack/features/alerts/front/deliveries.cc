#include "slack/features/alerts/front/deliveries.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/formats/built_in.h"
#include "slack/features/alerts/formats/mapping.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/front/dry_run.h"
#include "slack/features/alerts/front/opsgenie.h"
#include "slack/features/alerts/front/senders.h"
#include "slack/features/alerts/hooks.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kAlertmanagerPath = "/api/v1/alerts/alertmanager";
constexpr std::string_view kGrafanaPath = "/api/v1/alerts/grafana";
constexpr std::string_view kSourcePath = "/api/v1/alerts/{}";
constexpr std::string_view kDryRunPath = "/api/v1/alert-rules/test";
// Grafana's default body repeats every alert in its message, and takes up to 8 KiB for each.
constexpr std::size_t kAlertBodyBytesMax = 16 << 20;
constexpr std::size_t kPagerBodyBytesMax = 512 << 10;  // PagerDuty's limit.
constexpr std::size_t kRetryAfterSecondsMin = 5;

// Refuses what `muster apply` would refuse.
crdt::Result<Rules> parse_tried_rules(const std::string& json) {
  const auto valid = alert_hooks().validate(kRulesKey, json);
  return valid ? parse_input(json, read_rules) : valid.error();
}

// One request to any of the routes.
class DeliveryRequest {
 public:
  DeliveryRequest(IntakeSetup& setup, const RouteRequest& request)
      : setup_(setup),
        context_(setup.context()),
        request_(request),
        path_(request.route.path),
        dry_run_(path_ == kDryRunPath),
        source_(find_source()) {}

  RouteResponse serve() {
    if (const auto read = read_body(); !read) {
      if (!dry_run_ && refusal_status_ == 400) context_.count("alert_deliveries_invalid");
      return refuse(refusal_status_, read.error().message);
    }
    const auto stored = setup_.config();
    if (!stored) return refuse(503, stored.error().message);
    const AlertConfig* config = *stored;
    std::optional<AlertConfig> with_tried_rules;
    // A dry run can bring rules that are not stored yet.
    const nlohmann::json tried =
        dry_run_ ? child(parse_json(request_.body).value_or(nullptr), "try") : nullptr;
    if (!tried.is_null()) {
      auto rules = parse_tried_rules(json_text(tried));
      if (!rules) return refuse(400, rules.error().message);
      with_tried_rules.emplace(*config).rules = *std::move(rules);
      config = &*with_tried_rules;
    }
    const std::string_view token = dry_run_ ? request_.query.at("token") : "";
    Intake intake{{context_, config->settings, actor(), dry_run_},
                  *config,
                  token.empty() ? request_.caller.name : std::string(token)};
    intake.service = service_of_token(context_, intake.token);
    intake.turns = &setup_.turns();
    const std::size_t per_hour = config->safeguards.alerts_per_hour;
    if (!dry_run_) intake.allowance = &setup_.allowance_of(intake.token, per_hour);
    const auto receipt = receive(intake);
    if (!receipt) return refuse(503, receipt.error().message);
    if (!dry_run_ && intake.allowance->refused > 0) return refuse_excess(per_hour);
    return accept(intake, *receipt);
  }

 private:
  // Sets `intake.token` to the name under which the alerts are stored.
  crdt::Result<Receipt> receive(Intake& intake) const {
    const auto sender = is_group() ? sender_for(intake, payload_) : sender_for(intake, event_);
    if (!sender) return sender.error();
    intake.token = *sender;
    if (is_group()) return receive_group(intake, payload_);
    if (path_ == kOpsgeniePriorityPath) return receive_opsgenie_priority(intake, event_);
    return receive_event(intake, event_);
  }

  [[nodiscard]] RouteResponse refuse_excess(std::size_t per_hour) const {
    RouteResponse response =
        refuse(429, "this token has added " + std::to_string(per_hour) +
                        " alerts within an hour, which is its limit (safeguards.alerts_per_hour); "
                        "repeats and resolutions are still accepted");
    const std::size_t seconds = std::max<std::size_t>(kRetryAfterSecondsMin, 3600 / per_hour + 1);
    response.headers.emplace_back("Retry-After", std::to_string(seconds));
    return response;
  }

  [[nodiscard]] std::string find_source() const {
    if (path_ == kPagerDutyEventsPath) return "pagerduty";
    if (path_.starts_with(kOpsgenieCreatePath)) return "opsgenie";
    if (path_ == kSourcePath) return to_lower(request_.parts.at(0));
    if (!dry_run_) return std::string(path_.substr(path_.rfind('/') + 1));
    const std::string named = to_lower(request_.query.at("source"));
    return named.empty() ? "alertmanager" : named;
  }

  // Whether the body is a group of alerts, and not an event.
  [[nodiscard]] bool is_group() const { return source_ == "alertmanager" || source_ == "grafana"; }

  [[nodiscard]] std::string actor() const {
    if (!is_group()) return event_actor(source_);
    return std::string(source_ == "grafana" ? kGrafanaActor : kAlertmanagerActor);
  }

  crdt::Result<void> read_body() {
    if (is_group()) {
      auto payload = parse_payload(request_.body);
      if (!payload) return payload.error();
      payload_ = *std::move(payload);
      return {};
    }
    auto event = read_event();
    if (!event) return event.error();
    event_ = *std::move(event);
    if (event_.key.empty()) event_.key = to_string(context_.unique_id());
    return {};
  }

  crdt::Result<AlertEvent> read_event() {
    if (path_.starts_with(kOpsgenieCreatePath) && path_ != kOpsgenieCreatePath)
      return read_opsgenie_action(request_);
    const bool is_pager = source_ == "pagerduty" || source_ == "opsgenie";
    const auto mapping = is_pager ? Mapping() : find_mapping();
    if (!mapping) return mapping.error();
    const auto body = parse_event_body(request_.body);
    if (!body) return body.error();
    if (!is_pager) return apply_mapping(*mapping, *body);
    return source_ == "pagerduty" ? read_pagerduty_event(*body) : read_opsgenie_alert(*body);
  }

  // A declared source replaces a built-in one of the same name.
  crdt::Result<Mapping> find_mapping() {
    const std::string prefix = std::string(kSharedKeyPrefix).append(kSourceKeys);
    const auto document =
        is_setting_name(source_) ? context_.copy_of(prefix + source_) : crdt::Document();
    if (!document) {
      refusal_status_ = 503;
      return document.error();
    }
    if (config_value(*document) != "null")
      return parse_stored(config_value(*document), read_mapping);
    const auto built_in = built_in_mappings().find(source_);
    if (built_in != built_in_mappings().end()) return built_in->second;
    std::set<std::string> known{"alertmanager", "grafana", "opsgenie", "pagerduty"};
    for (const auto& [name, mapping] : built_in_mappings()) known.emplace(name);
    refusal_status_ = dry_run_ ? 400 : 404;
    return crdt::Error("there is no source " + quote_typed(source_) + "; use " + comma_list(known) +
                       ", or declare one under \"sources\" with `muster apply`");
  }

  // PagerDuty's and Opsgenie's clients read their own keys.
  [[nodiscard]] RouteResponse refuse(int status, const std::string& error) const {
    nlohmann::json body{{"error", error}};
    if (path_ == kPagerDutyEventsPath) {
      body.update({{"status", status == 400 ? "invalid event" : "error"},
                   {"message", error},
                   {"errors", nlohmann::json::array({error})}});
    } else if (path_.starts_with(kOpsgenieCreatePath)) {
      body["message"] = error;
    }
    return json_response(body, status);
  }

  RouteResponse accept(const Intake& intake, const Receipt& receipt) {
    nlohmann::json body{{"action", action_name(receipt.action)}, {"incident", nullptr}};
    if (receipt.incident && receipt.incident->is_service()) {
      body["service"] = intake.config.renames.present_service(receipt.incident->channel);
      if (!is_group())
        body["alert"] = alert_id(key_state_key(intake.recording.actor, intake.token, event_.key));
    } else if (receipt.incident) {
      body["incident"] = receipt.incident->name();
    }
    if (dry_run_) {
      body["alerts"] =
          is_group() ? explain_alerts(intake, payload_) : explain_event(intake, event_, source_);
      return json_response(body);
    }
    context_.count("alert_deliveries");
    if (receipt.action == IntakeAction::kIgnored) context_.count("alert_deliveries_ignored");
    if (receipt.action == IntakeAction::kCapped) context_.count("alert_deliveries_capped");
    if (path_ == kPagerDutyEventsPath) {
      body.update(
          {{"status", "success"}, {"message", "Event processed"}, {"dedup_key", event_.key}});
    } else if (path_.starts_with(kOpsgenieCreatePath)) {
      body.update(
          {{"result", "Request will be processed"}, {"took", 0}, {"requestId", event_.key}});
    } else {
      if (!is_group()) body["key"] = event_.key;
      return json_response(body);
    }
    return json_response(body, 202);
  }

  IntakeSetup& setup_;
  FeatureContext& context_;
  const RouteRequest& request_;
  std::string_view path_;  // The route's pattern.
  bool dry_run_;
  std::string source_;
  Payload payload_;
  AlertEvent event_;
  int refusal_status_ = 400;  // For an error of read_body().
};

}  // namespace

std::vector<Route> delivery_routes() {
  std::vector<Route> routes{
      {"POST", kAlertmanagerPath, Access::kAlerts, "Receive alerts from Alertmanager",
       kAlertBodyBytesMax},
      {"POST", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana", kAlertBodyBytesMax},
      {"PUT", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana", kAlertBodyBytesMax},
      {"POST", kSourcePath, Access::kAlerts,
       "Receive an alert as generic JSON, or from a named source", kEventBodyBytesMax},
      {"POST", kPagerDutyEventsPath, Access::kAlerts, "Receive a PagerDuty event",
       kPagerBodyBytesMax},
      {"POST", kDryRunPath, Access::kOperator,
       "Show what a delivery would do; ?source=NAME&token=NAME", kEventBodyBytesMax}};
  std::ranges::move(opsgenie_routes(kPagerBodyBytesMax), std::back_inserter(routes));
  return routes;
}

RouteResponse serve_delivery(IntakeSetup& setup, const RouteRequest& request) {
  if (request.route.path == kOpsgenieRequestPath) return serve_opsgenie_request_status(request);
  return DeliveryRequest(setup, request).serve();
}

}  // namespace slack::alerts
