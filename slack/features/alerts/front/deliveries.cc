#include "slack/features/alerts/front/deliveries.h"
#include "slack/runtime/feature/shared_config.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/media_type.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/sites/place.h"
#include "slack/features/alerts/formats/delivery.h"
#include "slack/features/alerts/front/dry_run.h"
#include "slack/features/alerts/front/opsgenie.h"
#include "slack/features/alerts/front/reception.h"
#include "slack/features/alerts/hooks.h"
#include "slack/features/alerts/mail/recipients.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"

namespace slack::alerts {
namespace {

// Grafana's default body repeats every alert in its message, and takes up to 8 KiB for each.
constexpr std::size_t kAlertBodyBytesMax = 16 << 20;
constexpr std::size_t kPagerBodyBytesMax = 512 << 10;  // PagerDuty's limit.
constexpr std::size_t kRetryAfterSecondsMin = 5;
constexpr std::chrono::seconds kCopiesArriveWithin{30};

// Refuses what `muster apply` would refuse.
crdt::Result<Rules> parse_tried_rules(const std::string& json) {
  const auto valid = alert_hooks().validate(kRulesKey, json);
  return valid ? parse_input(json, read_rules) : valid.error();
}

// Some monitors put their fields into the query. Returns them as a form if there is no body.
std::string fields_in_query(const RouteRequest& request) {
  if (!trim(request.body).empty() && trim(request.body) != "{}") return "";
  std::vector<std::pair<std::string_view, std::string>> fields;
  for (const auto& [name, value] : request.query.fields()) {
    if (!std::ranges::contains(kTokenParameters, name) && name != "wait" && name != "timeout")
      fields.emplace_back(name, value);
  }
  return encode_form(fields);
}

const std::string& key_of_item(const SentItem& item) {
  return item.group ? item.group->group_key : item.event.key;
}

// In alerts of a group. An event costs more, because each one is placed in an incident by itself.
std::size_t cost_of_item(const SentItem& item) {
  constexpr std::size_t kLeast = GroupReceiver::kAlertsAtOnceMax / GroupReceiver::kAlertsPerPart;
  return std::max(kLeast, item.group ? item.group->alerts.size() : 0);
}

// How a route reads its requests and words its responses.
struct DeliveryStyle {
  enum Api { kOwn, kSourceInPath, kDryRun, kPagerDuty, kOpsgenie };

  Api api = kOwn;
  std::string_view source{};  // Empty if the request names it.
  std::optional<OpsgenieAction> action{};
};

// One request to any of the routes.
class DeliveryRequest {
 public:
  DeliveryRequest(const DeliveryStyle& style, IntakeSetup& setup, const RouteRequest& request)
      : setup_(setup),
        context_(setup.context()),
        request_(request),
        style_(style),
        dry_run_(style_.api == DeliveryStyle::kDryRun),
        source_(find_source()) {}

  std::optional<RouteResponse> operator()(Budget& budget) {
    if (queued_keys_.empty()) return begin();
    budget.spend(Budget::kTurn);
    const auto config = setup_.config();
    auto response = config ? store_part(**config) : refuse(503, config.error().message);
    if (!response) return std::nullopt;
    for (const auto& entry : queued_keys_) setup_.unfinished_keys().erase(entry);
    return response;
  }

 private:
  struct AddressedItem {
    std::string service;
    SentItem item;
  };

  // A group that takes several parts by itself.
  struct LargeGroup {
    GroupReceiver receiver;
    std::string actor;
    std::string sender;  // The name under which its alerts are stored.
  };

  std::optional<RouteResponse> begin() {
    const auto stored = setup_.config();
    if (!stored) return refuse(503, stored.error().message);
    if (setup_.sources().corrupt.contains(source_))
      return refuse(503, "the mapping of this source is corrupt on this peer; try another one");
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
    token_ = token.empty() ? request_.caller.name : std::string(token);
    sent_ = read_body();
    address_items(*config);
    // An operator who tries a body sees the error.
    raises_error_ = !sent_.error.empty() && request_.caller.role == Role::kAlerts && !style_.action;
    if (raises_error_) {
      secrets_.emplace_back(request_.bearer_token);
      for (const std::string_view name : kTokenParameters)
        secrets_.emplace_back(request_.query.at(name));
    }
    if (dry_run_ || !must_queue()) return store_part(*config);
    for (const AddressedItem& one : items_)
      queued_keys_.push_back(setup_.unfinished_keys().insert(key_of_item(one.item)));
    return std::nullopt;
  }

  Intake intake_for(const AlertConfig& config, const std::string& service,
                    Allowance* allowance = nullptr) {
    return {{context_, config.settings, "", dry_run_},
            config,
            token_,
            service,
            allowance,
            &setup_.turns()};
  }

  void address_items(const AlertConfig& config) {
    const std::string bound = service_of_token(context_, token_);
    const bool is_addressed = bound.empty() && !sent_.recipients.empty();
    if (is_addressed && !dry_run_) note_mailed_names(context_, sent_.recipients);
    services_ = is_addressed ? services_addressed(config, sent_, "") : std::set{bound};
    for (const std::string& service : services_) {
      for (SentItem& item : sent_.items)
        items_.push_back({service, is_addressed
                                       ? item_for_service(item, intake_for(config, service))
                                       : std::move(item)});
    }
    sent_.items.clear();
  }

  // The sender's latest word counts, so no delivery may overtake a large one with its key.
  [[nodiscard]] bool must_queue() const {
    std::size_t cost = 0;
    for (const AddressedItem& one : items_) {
      if (setup_.unfinished_keys().contains(key_of_item(one.item))) return true;
      cost += cost_of_item(one.item);
    }
    return cost > GroupReceiver::kAlertsAtOnceMax;
  }

  // A delivery that is not queued has one part.
  std::optional<RouteResponse> store_part(const AlertConfig& config) {
    Allowance* allowance =
        dry_run_ ? nullptr : &setup_.allowance_of(token_, config.safeguards.alerts_per_hour);
    for (std::size_t cost = 0; next_ < items_.size() && cost < GroupReceiver::kAlertsAtOnceMax;) {
      const AddressedItem& one = items_[next_];
      const std::size_t own_cost = dry_run_ ? 0 : cost_of_item(one.item);
      const Intake intake = intake_for(config, one.service, allowance);
      const auto done = own_cost > GroupReceiver::kAlertsAtOnceMax
                            ? continue_group(intake, one.item)
                            : receive(intake, one.item);
      if (!done) return refuse(503, done.error().message);
      if (!large_group_) ++next_;
      cost += own_cost;
    }
    has_excess_ |= allowance != nullptr && allowance->refused > 0;
    if (next_ < items_.size()) return std::nullopt;
    return finish(config);
  }

  RouteResponse finish(const AlertConfig& config) {
    if (raises_error_) {
      for (const std::string& service : services_) {
        const auto raised =
            receive_unreadable(setup_, intake_for(config, service), sent_, secrets_);
        if (!raised) return refuse(503, raised.error().message);
        stand_in_ = *raised;
      }
    }
    if (has_excess_) return refuse_excess(config.safeguards.alerts_per_hour);
    if (sent_.error.empty()) return accept();
    if (!dry_run_ && refusal_status_ == 400) context_.count("alert_deliveries_invalid");
    return refuse(refusal_status_, sent_.error);
  }

  crdt::Result<void> continue_group(Intake intake, const SentItem& item) {
    if (!large_group_) {
      if (const auto set = set_sender(intake, item); !set) return set;
      large_group_.emplace(
          LargeGroup{GroupReceiver(item.group.value()), intake.recording.actor, intake.token});
    }
    intake.recording.actor = large_group_->actor;
    intake.token = large_group_->sender;
    const auto part = large_group_->receiver.next_part(intake);
    if (!part) return part.error();
    if (const std::optional<Receipt>& receipt = *part) {
      note_receipt(intake, *receipt);
      large_group_.reset();
    }
    return {};
  }

  crdt::Result<void> receive(Intake intake, const SentItem& item) {
    const auto receipt = style_.action && style_.action->sets_priority()
                             ? receive_opsgenie_priority(intake, item.event)
                             : receive_item(intake, item);
    if (!receipt) return receipt.error();
    if (dry_run_) {
      for (nlohmann::json& one : item.group ? explain_alerts(intake, *item.group)
                                            : explain_event(intake, item.event, item.source))
        explained_.push_back(std::move(one));
    }
    note_receipt(intake, *receipt);
    return {};
  }

  void note_receipt(const Intake& intake, const Receipt& receipt) {
    if (receipt.action < action_) return;
    action_ = receipt.action;
    key_ = receipt.key;
    place_ = {{"incident", nullptr}};
    const std::optional<Home>& home = receipt.incident;
    if (home && home->is_service()) {
      place_["service"] = intake.config.renames.present_service(home->service());
      if (!key_.empty())
        place_["alert"] = alert_id(key_state_key(intake.recording.actor, intake.token, key_));
    } else if (home) {
      place_["incident"] = home->name();
    }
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
    if (!style_.source.empty()) return std::string(style_.source);
    if (!dry_run_) return to_lower(request_.parts.at(0));
    const std::string named = to_lower(request_.query.at("source"));
    return named.empty() ? "alertmanager" : named;
  }

  SentBody read_body() {
    const std::string_view charset = stated_charset(request_.headers.at(0));
    if (style_.action) {
      const auto event = read_opsgenie_action(*style_.action, request_, charset);
      if (!event) return {.error = event.error().message};
      return SentBody{{{source_, *event}}};
    }
    if (setup_.sources().find(source_) == nullptr) {
      refusal_status_ = dry_run_ ? 400 : 404;
      const std::string text = recode_text(request_.body, charset);
      return {.error = "there is no source " + quote_typed(source_) +
                       "; use generic, which recognizes monitors such as alertmanager and "
                       "uptime-kuma, or declare one under \"sources\" with `muster apply`",
              .unread = escape_other_bytes(text),
              .has_other_bytes = may_be_misread(request_.body, text)};
    }
    const std::string in_query =
        style_.api == DeliveryStyle::kSourceInPath ? fields_in_query(request_) : "";
    // The stated character set is that of the body, and not of the address.
    SentBody sent = in_query.empty()
                        ? read_sent_bytes(setup_.sources(), source_, request_.body, charset)
                        : read_sent_bytes(setup_.sources(), source_, in_query);
    for (SentItem& item : sent.items) {
      if (!item.group && item.event.key.empty()) item.event.key = new_key(item);
    }
    return sent;
  }

  // Each report without a key is a new alert. A monitor sends a copy to every site, however, so
  // there the same body within some seconds has the same key.
  [[nodiscard]] std::string new_key(const SentItem& item) const {
    if (context_.settings().of<sites::Place>().url.empty()) return to_string(context_.unique_id());
    const auto key_at = [&](crdt::WallTime time) {
      const auto minute = std::chrono::floor<std::chrono::minutes>(time).time_since_epoch();
      return to_string(crdt::request_id_of({request_.body, std::to_string(minute.count())}));
    };
    const std::string earlier = key_at(context_.cluster_time() - kCopiesArriveWithin);
    const auto record =
        view_record(context_, key_state_key(event_actor(item.source), token_, earlier));
    return record && record->firing() ? earlier : key_at(context_.cluster_time());
  }

  // PagerDuty's and Opsgenie's clients read their own keys.
  [[nodiscard]] RouteResponse refuse(int status, const std::string& error) const {
    nlohmann::json body{{"error", error}};
    if (!stand_in_.empty()) body["alert"] = stand_in_;
    if (style_.api == DeliveryStyle::kPagerDuty) {
      body.update({{"status", status == 400 ? "invalid event" : "error"},
                   {"message", error},
                   {"errors", nlohmann::json::array({error})}});
    } else if (style_.api == DeliveryStyle::kOpsgenie) {
      body["message"] = error;
    }
    return json_response(body, status);
  }

  RouteResponse accept() {
    nlohmann::json body = place_;
    body["action"] = action_name(action_);
    if (dry_run_) {
      body["alerts"] = explained_;
      return json_response(body);
    }
    context_.count("alert_deliveries");
    if (action_ == IntakeAction::kIgnored) context_.count("alert_deliveries_ignored");
    if (action_ == IntakeAction::kCapped) context_.count("alert_deliveries_capped");
    if (style_.api == DeliveryStyle::kPagerDuty) {
      body.update({{"status", "success"}, {"message", "Event processed"}, {"dedup_key", key_}});
    } else if (style_.api == DeliveryStyle::kOpsgenie) {
      body.update({{"result", "Request will be processed"}, {"took", 0}, {"requestId", key_}});
    } else {
      if (!key_.empty()) body["key"] = key_;
      return json_response(body);
    }
    return json_response(body, 202);
  }

  IntakeSetup& setup_;
  FeatureContext& context_;
  const RouteRequest& request_;  // Valid only in the first part.
  DeliveryStyle style_;
  bool dry_run_;
  std::string source_;
  std::string token_;
  SentBody sent_;  // Its items move to `items_`.
  std::set<std::string> services_;
  std::vector<AddressedItem> items_;
  std::size_t next_ = 0;  // The first item that is not fully stored.
  std::optional<LargeGroup> large_group_;
  std::vector<std::multiset<std::string>::iterator> queued_keys_;  // In unfinished_keys().
  bool has_excess_ = false;           // An alert was beyond the token's limit.
  bool raises_error_ = false;         // An alert stands in for what is unreadable.
  std::vector<std::string> secrets_;  // That alert must not show them.
  // These three describe the most important of the items.
  IntakeAction action_ = IntakeAction::kIgnored;
  std::string key_;
  nlohmann::json place_{{"incident", nullptr}};
  nlohmann::json explained_ = nlohmann::json::array();
  std::string stand_in_;      // The id of the alert that was raised for an unreadable body.
  int refusal_status_ = 400;  // For an error of read_body().
};

}  // namespace

std::vector<Route> delivery_routes(
    const std::function<RouteHandler(const BeginDelivery&)>& handler_for) {
  const auto as = [&](const DeliveryStyle& style) {
    return handler_for([style](IntakeSetup& setup, const RouteRequest& request) {
      return DeliveryRequest(style, setup, request);
    });
  };
  const auto request_status = [](IntakeSetup&, const RouteRequest& request) {
    return [&request](Budget&) { return serve_opsgenie_request_status(request); };
  };
  const QueryNames waits = any_parameters({"wait", "timeout"});
  std::vector<Route> routes{
      {"POST", "/api/v1/alerts/alertmanager", Access::kAlerts, "Receive alerts from Alertmanager",
       as({.source = "alertmanager"}), waits, kAlertBodyBytesMax},
      {"POST", "/api/v1/alerts/grafana", Access::kAlerts, "Receive alerts from Grafana",
       as({.source = "grafana"}), waits, kAlertBodyBytesMax},
      {"PUT", "/api/v1/alerts/grafana", Access::kAlerts, "Receive alerts from Grafana",
       as({.source = "grafana"}), waits, kAlertBodyBytesMax},
      {"POST", "/api/v1/alerts/email", Access::kAlerts, "Receive an e-mail message as an alert",
       as({.source = "email"}), waits, kAlertBodyBytesMax},
      {"POST", "/api/v1/alerts/{}", Access::kAlerts,
       "Receive an alert from any monitor, or from a named source",
       as({DeliveryStyle::kSourceInPath}), waits, kEventBodyBytesMax},
      {"POST", kPagerDutyEventsPath, Access::kAlerts, "Receive a PagerDuty event",
       as({DeliveryStyle::kPagerDuty, "pagerduty"}), waits, kPagerBodyBytesMax},
      {"POST", "/api/v1/alert-rules/test", Access::kOperator,
       "Show what a delivery would do; ?source=NAME&token=NAME", as({DeliveryStyle::kDryRun}),
       QueryNames({"source", "token"}), kEventBodyBytesMax},
      {"POST", "/v2/alerts", Access::kAlerts, "Create an Opsgenie alert",
       as({DeliveryStyle::kOpsgenie, "opsgenie"}), waits, kPagerBodyBytesMax},
      {"GET", "/v2/alerts/requests/", Access::kAlerts, "Show the status of an Opsgenie request",
       handler_for(request_status), waits}};
  const auto add = [&](std::initializer_list<std::string_view> methods, std::string_view path,
                       std::string_view description, const OpsgenieAction& action) {
    for (const std::string_view method : methods) {
      routes.push_back({method, path, Access::kAlerts, description,
                        as({DeliveryStyle::kOpsgenie, "opsgenie", action}), waits,
                        kPagerBodyBytesMax});
    }
  };
  add({"POST"}, "/v2/alerts/{}/close", "Close an Opsgenie alert", {EventAction::kResolve});
  add({"POST"}, "/v2/alerts/{}/acknowledge", "Acknowledge an Opsgenie alert",
      {EventAction::kAcknowledge});
  add({"POST"}, "/v2/alerts/{}/unacknowledge", "Take that back", {EventAction::kUnacknowledge});
  add({"POST"}, "/v2/alerts/{}/notes", "Add a note to an Opsgenie alert",
      {.key = "note", .text = &AlertEvent::note});
  add({"POST", "PUT"}, "/v2/alerts/{}/message", "Change an Opsgenie alert's title",
      {.key = "message", .text = &AlertEvent::title});
  add({"POST", "PUT"}, "/v2/alerts/{}/description", "Change an Opsgenie alert's description",
      {.key = "description", .text = &AlertEvent::description});
  add({"POST", "PUT"}, "/v2/alerts/{}/priority", "Change an Opsgenie alert's priority",
      {.key = "priority", .text = &AlertEvent::severity});
  for (Route& route : routes) route.headers = kDeliveryHeaders;
  return routes;
}

}  // namespace slack::alerts
