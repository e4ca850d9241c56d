#include "slack/features/paging/front/alert_api.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/wording.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/people/person_json.h"

namespace slack::paging {
namespace {

constexpr std::size_t kListedAlertsLimit = 20'000;  // Twice a very large storm.
constexpr std::array<std::string_view, 3> kAlertStateNames{"firing", "resolved", "closed"};

nlohmann::json or_null(std::string_view text) {
  return text.empty() ? nlohmann::json() : nlohmann::json(text);
}

struct AlertQuery {
  std::string state;  // Empty for all.
  std::string after;  // A record's key.
  std::size_t limit = kListedAlertsLimit;
  std::optional<ChannelId> incident{};
};

crdt::Result<AlertQuery> read_alert_query(FeatureContext& context, const Form& form) {
  for (const auto& field : form.fields()) {
    if (std::ranges::count(std::array{"after", "incident", "limit", "state"}, field.name) > 0)
      continue;
    return crdt::Error("there is no parameter " + quote_typed(field.name) +
                       "; use state, incident, limit or after");
  }
  AlertQuery query{to_lower(trim(form.at("state"))), alerts::record_key(form.at("after"))};
  if (query.state.empty()) query.state = "firing";
  if (query.state == "all") {
    query.state.clear();
  } else if (std::ranges::count(kAlertStateNames, query.state) == 0) {
    return crdt::Error(R"(state: expected "firing", "resolved", "closed" or "all")");
  }
  if (query.after.empty() && !form.at("after").empty())
    return crdt::Error(R"(after: expected the "next" of a page)");
  if (!form.at("limit").empty())
    query.limit = crdt::parse_integer<std::size_t>(form.at("limit")).value_or(0);
  if (query.limit == 0 || query.limit > kListedAlertsLimit)
    return crdt::Error("limit: expected a number from 1 to " + std::to_string(kListedAlertsLimit));
  if (form.at("incident").empty()) return query;
  query.incident = incident_named(context, form.at("incident"));
  if (!query.incident) return crdt::Error("incident: expected the id of an incident");
  return query;
}

class AlertLister {
 public:
  AlertLister(AlertWatch& watch, const Caller& caller)
      : watch_(watch), context_(watch.context()), caller_(caller), moment_(watch) {}

  RouteResponse list(const AlertQuery& query) {
    nlohmann::json body{{"alerts", nlohmann::json::array()}, {"next", nullptr}};
    std::vector<std::string> keys = candidates(query);
    if (keys.size() > query.limit) {
      keys.resize(query.limit);
      body["next"] = alerts::alert_id(keys.back());
    }
    for (const std::string& key : keys) {
      auto alert = render(key, false);
      if (!alert) return repairing();
      if (alert->is_null() || (!query.state.empty() && alert->at("state") != query.state)) continue;
      if (query.incident && alert->at("incident") != home_of(query.incident->name()).name())
        continue;
      body["alerts"].push_back(*std::move(alert));
    }
    return json_response(body);
  }

  RouteResponse get(std::string_view id) {
    const std::string key = alerts::record_key(id);
    const auto alert = key.empty() ? nlohmann::json() : render(key, true);
    if (!alert) return repairing();
    if (alert->is_null())
      return error_response(404, "there is no such alert, or you may not see it");
    return json_response(*alert);
  }

 private:
  static RouteResponse repairing() {
    return error_response(503, "this peer is repairing an alert; try another peer");
  }

  [[nodiscard]] const ChannelId& home_of(const std::string& incident) const {
    return moment_.incident(incident).id;
  }

  // Returns the keys in order, and more than the limit if there is another page.
  [[nodiscard]] std::vector<std::string> candidates(const AlertQuery& query) const {
    std::set<std::string> keys;
    if (query.state == "firing") {
      for (const ChannelId& id :
           query.incident ? std::vector{*query.incident} : watch_.active_incidents()) {
        for (auto& row : watch_.index().rows_of(home_of(id.name())))
          keys.insert(std::move(row.key));
      }
    } else {
      for (const auto prefix : {alerts::kGroupedRecordPrefix, alerts::kEventRecordPrefix}) {
        for (std::string& key : context_.document_keys(prefix, query.after, query.limit + 1))
          keys.insert(std::move(key));
      }
    }
    return {keys.upper_bound(query.after), keys.end()};
  }

  bool may_see(const ChannelId& id) {
    const auto [known, added] = visible_.try_emplace(id, false);
    if (!added) return known->second;
    const auto document = context_.copy_of(id.incident_key());
    const auto notices = context_.copy_of(id.notice_key());
    if (!document || !notices) return known->second = caller_.role == Role::kOperator;
    const Incident incident = read_incident(*document, id);
    return known->second = is_visible_to(caller_, privacy_of(*document, incident, *notices),
                                         incident.channel.value_or(id).installation,
                                         join_names(audience_of(*document, incident, *notices)),
                                         context_.settings());
  }

  // Returns null if there is no such alert for the caller.
  crdt::Result<nlohmann::json> render(const std::string& key, bool is_whole) {
    auto loaded = alerts::load_record(context_, key);
    if (!loaded) return loaded.error();
    WatchedAlert alert{*std::move(loaded), {}};
    const alerts::AlertRecord& record = alert.record;
    if (!record.details) return nlohmann::json();
    const alerts::Listing& listing = record.current();
    const ChannelId& incident = home_of(listing.incident);
    if (caller_.role != Role::kOperator && (record.is_hidden() || !may_see(incident)))
      return nlohmann::json();
    const alerts::Assessment assessment = moment_.assess(alert);
    const alerts::Alert& sent = record.details->alert;
    const auto time = [](const std::optional<crdt::WallTime>& at) {
      return or_null(at ? timestamp_text(*at) : "");
    };
    nlohmann::json out{
        {"id", alerts::alert_id(key)},
        {"title", plain_text(alerts::alert_name(sent))},
        {"state", kAlertStateNames.at(static_cast<std::size_t>(assessment.state))},
        {"attention", or_null(name_of(assessment.attention))},
        {"attention_by", users::person_json(assessment.by, names_)},
        {"attention_until", time(assessment.until)},
        {"incident", incident.name()},
        {"severity", or_null(alert.routing.value().severity)},
        {"started_at", time(sent.since.value_or(sent.id.start))},
        {"reported_at", time(record.reported())},
        {"resolved_at", time(record.firing() ? std::nullopt : std::optional(record.end.at))}};
    if (!is_whole) return out;
    out.update({{"source", users::person_json(listing.actor, names_).value("name", "")},
                {"token", or_null(record.details->token)},
                {"labels", joined_labels(sent.labels)},
                {"annotations", joined_labels(sent.annotations)},
                {"links", nlohmann::json::array()}});
    if (!sent.title.empty()) out["annotations"]["title"] = sent.title;
    if (!sent.values.empty()) out["annotations"]["values"] = sent.values;
    for (const alerts::AlertLink& link : sent.links)
      out["links"].push_back({{"label", link.label}, {"url", link.url}});
    return out;
  }

  AlertWatch& watch_;
  FeatureContext& context_;
  const Caller& caller_;
  AlertWatch::Moment moment_;
  users::NameCache names_{context_};
  std::map<ChannelId, bool> visible_;
};

}  // namespace

RouteResponse serve_alerts(AlertWatch& watch, const RouteRequest& request) {
  if (watch.config() == nullptr)
    return error_response(503, "this peer is repairing the alert rules; try another peer");
  AlertLister lister(watch, request.caller);
  if (request.route.path == kAlertPath) return lister.get(request.parts.at(0));
  const auto query = read_alert_query(watch.context(), request.query);
  return query ? lister.list(*query) : error_response(400, query.error().message);
}

}  // namespace slack::paging
