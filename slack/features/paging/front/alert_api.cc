#include "slack/features/paging/front/alert_api.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/access.h"
#include "slack/domain/alert/wording.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/people/person_json.h"
#include "slack/features/paging/front/command_api.h"
#include "slack/features/paging/front/own_alerts.h"
#include "slack/features/paging/work/steps.h"

namespace slack::paging {
namespace {

constexpr std::size_t kListedAlertsLimit = 20'000;  // Twice a very large storm.
constexpr LongKind kAlertLists{
    "this peer is writing too many long lists; try again, or set a lower limit",
    LongKind::Order::kOneByOne};
constexpr std::array<std::string_view, 3> kAlertStateNames{"firing", "resolved", "closed"};

nlohmann::json or_null(std::string_view text) {
  return text.empty() ? nlohmann::json() : nlohmann::json(text);
}

struct AlertQuery {
  std::string state;  // Empty for all.
  std::string after;  // A record's key.
  std::size_t limit = kListedAlertsLimit;
  std::optional<Home> incident{};
  std::string service{};
  std::optional<OwnAlerts> mine{};
};

crdt::Result<AlertQuery> read_alert_query(FeatureContext& context, const Form& form) {
  AlertQuery query{to_lower(trim(form.at("state"))), alerts::record_key(form.at("after"))};
  query.service = to_lower(trim(form.at("service")));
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
  if (const std::string mine = to_lower(trim(form.at("mine"))); !mine.empty()) {
    if (mine != "pages" && mine != "teams")
      return crdt::Error(R"(mine: expected "pages" or "teams")");
    if (query.state != "firing" || !query.after.empty() || !query.service.empty() ||
        !form.at("incident").empty())
      return crdt::Error("mine: it can be combined only with limit");
    query.mine = mine == "pages" ? OwnAlerts::kPages : OwnAlerts::kTeams;
  }
  if (form.at("incident").empty()) return query;
  query.incident = incident_named(context, form.at("incident"));
  if (!query.incident) return crdt::Error("incident: expected the id of an incident");
  return query;
}

// A list that is being written.
struct PartialAlertList {
  AlertQuery query;
  std::vector<std::string> keys;  // More than the limit if there is another page.
  std::size_t done = 0;
  std::string items{};  // JSON values with commas.
};

class AlertLister {
 public:
  AlertLister(AlertWatch& watch, const Caller& caller)
      : watch_(watch), context_(watch.context()), caller_(caller), moment_(watch.moment()) {}

  [[nodiscard]] PartialAlertList begin_list(const AlertQuery& query) const {
    return {query, candidates(query)};
  }

  std::optional<RouteResponse> continue_list(PartialAlertList& list, Budget& budget) {
    const AlertQuery& query = list.query;
    const std::size_t total = std::min(list.keys.size(), query.limit);
    for (; list.done < total && budget.left() > 0; budget.spend(Budget::kItem)) {
      const auto alert = render(list.keys[list.done++], false, query.service);
      if (!alert) return repairing();
      if (alert->is_null() || (!query.state.empty() && alert->at("state") != query.state)) continue;
      if (query.incident && alert->at("incident") != home_of(query.incident->name()).name())
        continue;
      list.items.append(list.items.empty() ? "" : ",").append(json_text(*alert));
    }
    if (list.done < total) return std::nullopt;
    const std::string next = total < list.keys.size() ? alerts::alert_id(list.keys[total - 1]) : "";
    return RouteResponse{
        200, "application/json",
        crdt::concat(R"({"alerts":[)", list.items, R"(],"next":)", json_text(or_null(next)), "}")};
  }

  RouteResponse list_own(const OnCallRequest& call, OwnAlerts which, std::size_t limit) {
    nlohmann::json listed = nlohmann::json::array();
    std::size_t total = 0;
    for (const WatchedAlert* one : own_alerts(call, moment_, which)) {
      if (!access_.may_see(one->record) || ++total > limit) continue;
      auto alert = render(one->record.key, false);
      if (!alert) return repairing();
      if (!alert->is_null()) listed.push_back(*std::move(alert));
    }
    return json_response({{"alerts", listed}, {"next", nullptr}, {"total", total}});
  }

  RouteResponse get(std::string_view id) {
    const std::string key = alerts::record_key(id);
    const auto alert = key.empty() ? nlohmann::json() : render(key, true);
    if (!alert) return repairing();
    return alert->is_null() ? no_such_alert() : json_response(*alert);
  }

  RouteResponse run_command(const OnCallRequest& call) {
    const auto text = command_text_in(call.request);
    if (!text) return error_response(400, text.error().message);
    const std::string key = alerts::record_key(call.request.parts.at(0));
    auto record = key.empty() ? alerts::AlertRecord() : alerts::load_record(context_, key);
    if (!record) return repairing();
    if (!access_.may_see(*record)) return no_such_alert();
    if (caller_.guest && !is_own_answer(call, *text))
      return error_response(403, "a guest can only acknowledge or snooze an alert");
    const Settings settings = settings_for(context_, caller_);
    const auto find = [this](std::string_view name) {
      const auto id = incident_named(context_, name);
      return id && access_.may_see(id->name()) ? id : std::nullopt;
    };
    return reply_response(context_, run_alert_command(request_of(call, settings), moment_,
                                                      {*std::move(record)}, *text, find));
  }

 private:
  bool is_own_answer(const OnCallRequest& call, const std::string& text) {
    const Settings settings = settings_for(context_, caller_);
    const Command command = alerts::parse_answer(request_of(call, settings), text);
    return is_answer(command) && !std::holds_alternative<SteerPage>(command);
  }

  static RouteResponse no_such_alert() {
    return error_response(404, "there is no such alert, or you may not see it");
  }

  static RouteResponse repairing() {
    return error_response(503, "this peer is repairing an alert; try another peer");
  }

  [[nodiscard]] const Home& home_of(const std::string& incident) const {
    return moment_.incident(incident).id;
  }

  [[nodiscard]] std::string present_service(const std::string& name) const {
    return moment_.around().config.renames.present_service(name);
  }

  // Returns the keys in order, and more than the limit if there is another page.
  [[nodiscard]] std::vector<std::string> candidates(const AlertQuery& query) const {
    std::set<std::string> keys;
    if (query.state == "firing" && query.incident) {
      for (auto& row : watch_.index().rows_of(home_of(query.incident->name())))
        keys.insert(std::move(row.key));
    } else if (query.state == "firing") {
      const std::set<std::string>& all = watch_.firing_keys();
      for (auto at = all.upper_bound(query.after); at != all.end() && keys.size() <= query.limit;
           ++at)
        keys.insert(keys.end(), *at);
    } else {
      for (const auto prefix : {alerts::kGroupedRecordPrefix, alerts::kEventRecordPrefix}) {
        for (std::string& key : context_.document_keys(prefix, query.after, query.limit + 1))
          keys.insert(std::move(key));
      }
    }
    return {keys.upper_bound(query.after), keys.end()};
  }

  // The people whom its unanswered pages have gone to.
  nlohmann::json paged_for(const alerts::Assessment& assessment) {
    nlohmann::json people = nlohmann::json::array();
    for (const std::string& user : alerts::people_paged(assessment))
      people.push_back(users::person_json(user, names_));
    return people;
  }

  nlohmann::json next_for(const alerts::AlertRecord& record, const alerts::Assessment& assessment) {
    for (const alerts::KeptPage& kept : assessment.kept) {
      const Page* page = moment_.incident(record.current().incident).find_page(kept.id);
      const auto next =
          page == nullptr || kept.hold ? std::nullopt : next_turn(*page, moment_.setup());
      if (!next) continue;
      nlohmann::json out{{"at", timestamp_text(next->at)}};
      for (const std::string& user : next->people)
        out["people"].push_back(users::person_json(user, names_));
      return out;
    }
    return nullptr;
  }

  nlohmann::json silence_json(const alerts::Silence& silence) {
    return {
        {"reason", name_of(silence.reason)},
        {"by", silence.by.empty() ? nlohmann::json{{"id", silence.entry}, {"name", silence.entry}}
                                  : users::person_json(silence.by, names_)},
        {"until", or_null(silence.until ? timestamp_text(*silence.until) : "")}};
  }

  nlohmann::json would_page(const alerts::TrialResult& trial) {
    nlohmann::json steps = nlohmann::json::array();
    for (const auto& [at, people] : trial.steps) {
      nlohmann::json& step = steps.emplace_back(nlohmann::json{{"at", timestamp_text(at)}});
      for (const std::string& user : people)
        step["people"].push_back(users::person_json(user, names_));
    }
    return steps;
  }

  // Returns null if there is no such alert for the caller, or if it is not of `only_service`.
  crdt::Result<nlohmann::json> render(const std::string& key, bool is_whole,
                                      const std::string& only_service = "") {
    auto loaded = alerts::load_record(context_, key);
    if (!loaded) return loaded.error();
    WatchedAlert alert{*std::move(loaded), {}};
    const alerts::AlertRecord& record = alert.record;
    if (!access_.may_see(record)) return nlohmann::json();
    const alerts::Listing& listing = record.current();
    const Home& incident = home_of(listing.incident);
    const std::string service = incident.is_service()
                                    ? present_service(incident.service())
                                    : alert.route(moment_.around().config).service;
    if (!only_service.empty() && service != present_service(only_service)) return nlohmann::json();
    const alerts::Assessment assessment = alert.assess(moment_);
    const alerts::Alert& sent = record.details->alert;
    const auto time = [](const std::optional<crdt::WallTime>& at) {
      return or_null(at ? timestamp_text(*at) : "");
    };
    const crdt::WallTime closed_at =
        record.end.closed_by.empty() ? crdt::WallTime() : record.end.stored_at;
    nlohmann::json out{
        {"id", alerts::alert_id(key)},
        {"title", plain_text(alerts::alert_name(sent))},
        {"state", kAlertStateNames.at(static_cast<std::size_t>(assessment.state))},
        {"attention", or_null(name_of(assessment.attention))},
        {"attention_by", users::person_json(assessment.by, names_)},
        {"attention_until", time(assessment.until)},
        {"silence", assessment.silence ? silence_json(*assessment.silence) : nlohmann::json()},
        {"incident", or_null(incident.is_service() ? "" : incident.name())},
        {"service", or_null(service)},
        {"token", or_null(record.details->token)},
        {"teams", caller_.guest ? std::set<std::string>() : owners_of_(alert.routing.value())},
        {"urgent", alert.routing.value().is_urgent},
        {"paged", paged_for(assessment)},
        {"severity", or_null(alert.routing.value().severity)},
        {"started_at", time(sent.since.value_or(sent.id.start))},
        {"reported_at", time(record.reported())},
        {"resolved_at",
         time(record.firing() ? std::nullopt : std::optional(std::max(record.end.at, closed_at)))}};
    if (record.trial) out["would_page"] = would_page(*record.trial);
    if (!is_whole) return out;
    out["next"] = next_for(record, assessment);
    out.update({{"source", users::person_json(listing.actor, names_).value("name", "")},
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
  alerts::Moment moment_;
  users::NameCache names_{context_};
  alerts::AlertAccess access_{context_, caller_};
  AlertOwners owners_of_{moment_.setup()};
};

RouteResponse repairing_rules() {
  return error_response(503, "this peer is repairing the alert rules; try another peer");
}

}  // namespace

RouteResponse get_alert(const OnCallRequest& call) {
  if (call.watch.config() == nullptr) return repairing_rules();
  return AlertLister(call.watch, call.request.caller).get(call.request.parts.at(0));
}

RouteResponse post_alert_command(const OnCallRequest& call) {
  if (call.watch.config() == nullptr) return repairing_rules();
  return AlertLister(call.watch, call.request.caller).run_command(call);
}

ReplyInParts begin_alert_list(const OnCallRequest& call) {
  const auto at_once = [](RouteResponse done) {
    return [done = std::move(done)](Budget&) { return done; };
  };
  const RouteRequest& request = call.request;
  if (call.watch.config() == nullptr) return at_once(repairing_rules());
  AlertLister lister(call.watch, request.caller);
  const auto query = read_alert_query(call.context, request.query);
  if (!query) return at_once(error_response(400, query.error().message));
  if (query->mine) return at_once(lister.list_own(call, query->mine.value(), query->limit));
  return [&watch = call.watch, caller = request.caller,
          list = lister.begin_list(*query)](Budget& budget) mutable {
    return AlertLister(watch, caller).continue_list(list, budget);
  };
}

void get_alerts(const OnCallRequest& call, const Respond& respond) {
  now_or_in_parts(call.context, kAlertLists, respond, begin_alert_list(call));
}

}  // namespace slack::paging
