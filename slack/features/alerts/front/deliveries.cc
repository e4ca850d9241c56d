#include "slack/features/alerts/front/deliveries.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/front/dry_run.h"
#include "slack/features/alerts/front/opsgenie.h"
#include "slack/features/alerts/front/reception.h"
#include "slack/features/alerts/hooks.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kAlertmanagerPath = "/api/v1/alerts/alertmanager";
constexpr std::string_view kGrafanaPath = "/api/v1/alerts/grafana";
constexpr std::string_view kMailPath = "/api/v1/alerts/email";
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

// Some monitors put their fields into the query. Returns them as a form if there is no body.
std::string fields_in_query(const RouteRequest& request) {
  if (!trim(request.body).empty() && trim(request.body) != "{}") return "";
  std::vector<std::pair<std::string_view, std::string>> fields;
  for (const auto& [name, value] : request.query.fields()) {
    if (std::ranges::count(kTokenParameters, name) == 0 && name != "wait" && name != "timeout")
      fields.emplace_back(name, value);
  }
  return encode_form(fields);
}

// The sender's latest word counts, so a small delivery must not overtake a large one of its group.
bool must_queue(const SentBody& sent, IntakeSetup& setup) {
  if (sent.items.size() != 1 || !sent.error.empty()) return false;
  const std::optional<Payload>& group = sent.items.front().group;
  return group && (group->alerts.size() > GroupReceiver::kAlertsAtOnceMax ||
                   setup.unfinished_groups().contains(group->group_key));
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

  std::optional<RouteResponse> operator()() {
    if (!queued_) return begin();
    const auto entry = queued_->entry;
    auto response = continue_group();
    if (response) setup_.unfinished_groups().erase(entry);
    return response;
  }

 private:
  struct QueuedGroup {
    std::multiset<std::string>::iterator entry;  // In IntakeSetup::unfinished_groups().
    GroupReceiver receiver;
    std::string actor;
    std::string token;
    std::string sender;  // The name under which its alerts are stored.
    std::string service;
    std::size_t refused = 0;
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
    Intake intake{{context_, config->settings, "", dry_run_},
                  *config,
                  token.empty() ? request_.caller.name : std::string(token)};
    intake.service = service_of_token(context_, intake.token);
    intake.turns = &setup_.turns();
    const std::size_t per_hour = config->safeguards.alerts_per_hour;
    if (!dry_run_) intake.allowance = &setup_.allowance_of(intake.token, per_hour);
    SentBody sent = read_body();
    if (must_queue(sent, setup_) && !dry_run_)
      return queue_group(intake, std::move(sent.items.front()));
    const bool is_addressed = intake.service.empty() && !sent.recipients.empty();
    for (const std::string& service :
         is_addressed ? services_addressed(*config, sent, "") : std::set{intake.service}) {
      intake.service = service;
      if (const auto done = receive_all(intake, sent, is_addressed); !done)
        return refuse(503, done.error().message);
    }
    if (!dry_run_ && intake.allowance->refused > 0) return refuse_excess(per_hour);
    if (sent.error.empty()) return accept();
    if (!dry_run_ && refusal_status_ == 400) context_.count("alert_deliveries_invalid");
    return refuse(refusal_status_, sent.error);
  }

  std::optional<RouteResponse> queue_group(Intake intake, SentItem item) {
    const std::string token = intake.token;
    if (const auto set = set_sender(intake, item); !set) return refuse(503, set.error().message);
    queued_.emplace(QueuedGroup{setup_.unfinished_groups().insert(item.group.value().group_key),
                                GroupReceiver(std::move(item.group).value()),
                                intake.recording.actor, token, intake.token, intake.service});
    return std::nullopt;
  }

  std::optional<RouteResponse> continue_group() {
    QueuedGroup& group = queued_.value();
    const auto config = setup_.config();
    if (!config) return refuse(503, config.error().message);
    const std::size_t per_hour = (*config)->safeguards.alerts_per_hour;
    const Intake intake{
        {context_, (*config)->settings, group.actor}, **config,       group.sender, group.service,
        &setup_.allowance_of(group.token, per_hour),  &setup_.turns()};
    const auto part = group.receiver.next_part(intake);
    if (!part) return refuse(503, part.error().message);
    group.refused += intake.allowance->refused;
    const std::optional<Receipt>& receipt = *part;
    if (!receipt) return std::nullopt;
    note_receipt(intake, *receipt, "");
    return group.refused > 0 ? refuse_excess(per_hour) : accept();
  }

  crdt::Result<void> receive_all(const Intake& intake, const SentBody& sent, bool is_addressed) {
    for (const SentItem& item : sent.items) {
      const auto done =
          is_addressed ? receive(intake, item_for_service(item, intake)) : receive(intake, item);
      if (!done) return done;
    }
    // An operator who tries a body sees the error.
    if (sent.error.empty() || request_.caller.role != Role::kAlerts || is_opsgenie_action())
      return {};
    std::vector<std::string> secrets{std::string(request_.bearer_token)};
    for (const std::string_view name : kTokenParameters)
      secrets.emplace_back(request_.query.at(name));
    const auto raised = receive_unreadable(setup_, intake, sent, secrets);
    if (!raised) return raised.error();
    stand_in_ = *raised;
    return {};
  }

  crdt::Result<void> receive(Intake intake, const SentItem& item) {
    const auto receipt = path_ == kOpsgeniePriorityPath
                             ? receive_opsgenie_priority(intake, item.event)
                             : receive_item(intake, item);
    if (!receipt) return receipt.error();
    if (dry_run_) {
      for (nlohmann::json& one : item.group ? explain_alerts(intake, *item.group)
                                            : explain_event(intake, item.event, item.source))
        explained_.push_back(std::move(one));
    }
    note_receipt(intake, *receipt, item.event.key);
    return {};
  }

  // A group has no `key`.
  void note_receipt(const Intake& intake, const Receipt& receipt, const std::string& key) {
    if (receipt.action < action_) return;
    action_ = receipt.action;
    key_ = key;
    place_ = {{"incident", nullptr}};
    const std::optional<Home>& home = receipt.incident;
    if (home && home->is_service()) {
      place_["service"] = intake.config.renames.present_service(home->service());
      if (!key.empty())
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
    if (path_ == kPagerDutyEventsPath) return "pagerduty";
    if (path_.starts_with(kOpsgenieCreatePath)) return "opsgenie";
    if (path_ == kSourcePath) return to_lower(request_.parts.at(0));
    if (!dry_run_) return std::string(path_.substr(path_.rfind('/') + 1));
    const std::string named = to_lower(request_.query.at("source"));
    return named.empty() ? "alertmanager" : named;
  }

  [[nodiscard]] bool is_opsgenie_action() const {
    return path_.starts_with(kOpsgenieCreatePath) && path_ != kOpsgenieCreatePath;
  }

  SentBody read_body() {
    if (is_opsgenie_action()) {
      const auto event = read_opsgenie_action(request_);
      return event ? SentBody{{{source_, *event}}} : SentBody{.error = event.error().message};
    }
    if (setup_.sources().find(source_) == nullptr) {
      refusal_status_ = dry_run_ ? 400 : 404;
      return {.error = "there is no source " + quote_typed(source_) +
                       "; use generic, which recognizes monitors such as alertmanager and "
                       "uptime-kuma, or declare one under \"sources\" with `muster apply`",
              .unread = std::string(request_.body)};
    }
    const std::string in_query = path_ == kSourcePath ? fields_in_query(request_) : "";
    SentBody sent = setup_.sources().read(source_, in_query.empty() ? request_.body : in_query);
    for (SentItem& item : sent.items) {
      if (!item.group && item.event.key.empty()) item.event.key = to_string(context_.unique_id());
    }
    return sent;
  }

  // PagerDuty's and Opsgenie's clients read their own keys.
  [[nodiscard]] RouteResponse refuse(int status, const std::string& error) const {
    nlohmann::json body{{"error", error}};
    if (!stand_in_.empty()) body["alert"] = stand_in_;
    if (path_ == kPagerDutyEventsPath) {
      body.update({{"status", status == 400 ? "invalid event" : "error"},
                   {"message", error},
                   {"errors", nlohmann::json::array({error})}});
    } else if (path_.starts_with(kOpsgenieCreatePath)) {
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
    if (path_ == kPagerDutyEventsPath) {
      body.update({{"status", "success"}, {"message", "Event processed"}, {"dedup_key", key_}});
    } else if (path_.starts_with(kOpsgenieCreatePath)) {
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
  std::string_view path_;        // The route's pattern.
  bool dry_run_;
  std::string source_;
  std::optional<QueuedGroup> queued_;
  // These three describe the most important of the items.
  IntakeAction action_ = IntakeAction::kIgnored;
  std::string key_;
  nlohmann::json place_{{"incident", nullptr}};
  nlohmann::json explained_ = nlohmann::json::array();
  std::string stand_in_;      // The id of the alert that was raised for an unreadable body.
  int refusal_status_ = 400;  // For an error of read_body().
};

}  // namespace

std::vector<Route> delivery_routes() {
  std::vector<Route> routes{
      {"POST", kAlertmanagerPath, Access::kAlerts, "Receive alerts from Alertmanager",
       kAlertBodyBytesMax},
      {"POST", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana", kAlertBodyBytesMax},
      {"PUT", kGrafanaPath, Access::kAlerts, "Receive alerts from Grafana", kAlertBodyBytesMax},
      {"POST", kMailPath, Access::kAlerts, "Receive an e-mail message as an alert",
       kAlertBodyBytesMax},
      {"POST", kSourcePath, Access::kAlerts,
       "Receive an alert from any monitor, or from a named source", kEventBodyBytesMax},
      {"POST", kPagerDutyEventsPath, Access::kAlerts, "Receive a PagerDuty event",
       kPagerBodyBytesMax},
      {"POST", kDryRunPath, Access::kOperator,
       "Show what a delivery would do; ?source=NAME&token=NAME", kEventBodyBytesMax}};
  std::ranges::move(opsgenie_routes(kPagerBodyBytesMax), std::back_inserter(routes));
  return routes;
}

work::ReplyInParts serve_delivery(IntakeSetup& setup, const RouteRequest& request) {
  if (request.route.path == kOpsgenieRequestPath)
    return [&request] { return serve_opsgenie_request_status(request); };
  return DeliveryRequest(setup, request);
}

}  // namespace slack::alerts
