#include "slack/features/paging/front/alert_api.h"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/access.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/domain/people/person_json.h"
#include "slack/features/paging/front/command_api.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/long_work.h"

namespace slack::paging {
namespace {

constexpr std::size_t kListedAlertsLimit = 20'000;  // Twice a very large storm.
constexpr std::size_t kAnsweredWithMax = 200;       // Their ids fit into a small body.
constexpr std::size_t kAlertIdCharsMax = 100;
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
  const auto service = entry_key(context, kServiceKeys, form.at("service"));
  if (!service) return crdt::Error("service: " + service.error().message);
  query.service = *service;
  if (query.state.empty()) query.state = "firing";
  if (query.state == "all") {
    query.state.clear();
  } else if (!std::ranges::contains(kAlertStateNames, query.state)) {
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

struct AlertCommandBody {
  std::string text;               // Markup.
  std::vector<std::string> with;  // The ids of further alerts.
};

crdt::Result<AlertCommandBody> read_alert_command(const RouteRequest& request) {
  return parse_input(request.body, [](const ValueReader& body) {
    body.expect_keys({"text", "with"});
    AlertCommandBody read{markup_from_plain(body["text"].text(1, kAlertCommandCharsMax)), {}};
    if (!body["with"].present()) return read;
    for (const ValueReader& id : body["with"].items(0, kAnsweredWithMax))
      read.with.push_back(id.text(1, kAlertIdCharsMax));
    return read;
  });
}

// Equal for the alerts of one group that page the same policies with the same urgency.
std::string group_id_of(const VisibleAlert& visible) {
  const alerts::Routing& routing = visible.alert.routing.value();
  return to_string(
      crdt::request_id_of({group_of(visible.alert.record), visible.home.name(), visible.service,
                           comma_list(routing.policies), routing.is_urgent ? "!" : ""}));
}

// Returns the id of this firing's latest page, or "".
std::string latest_page_of(const alerts::AlertRecord& record) {
  const bool has_one = !record.pages.empty() && record.is_this_firing(record.pages.back().version);
  return has_one ? record.pages.back().page : "";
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
      const auto found = load(list.keys[list.done++], query);
      if (!found) return repairing();
      if (const auto& one = *found)
        list.items.append(list.items.empty() ? "" : ",").append(json_text(render(*one, false)));
    }
    if (list.done < total) return std::nullopt;
    const std::string next = total < list.keys.size() ? alerts::alert_id(list.keys[total - 1]) : "";
    return RouteResponse{
        200, "application/json",
        crdt::concat(R"({"alerts":[)", list.items, R"(],"next":)", json_text(or_null(next)), "}")};
  }

  // Visits the first `query.limit` alerts, and returns the number of all.
  OrDenial<std::size_t> visit_firing(const OnCallScope& call, const AlertQuery& query,
                                     const std::function<void(const VisibleAlert&)>& visit) {
    std::size_t total = 0;
    if (query.mine) {
      for (const WatchedAlert* own : own_alerts(call, moment_, *query.mine)) {
        if (!access_.may_see(own->record) || ++total > query.limit) continue;
        const auto found = load(own->record.key, {});
        if (!found) return repairing();
        if (const auto& one = *found) visit(*one);
      }
      return total;
    }
    std::vector<std::string> keys = candidates({query.state, ""});
    keys.resize(std::min(keys.size(), kListedAlertsLimit));
    for (const std::string& key : keys) {
      const auto found = load(key, query);
      if (!found) return repairing();
      if (const auto& one = *found; one && ++total <= query.limit) visit(*one);
    }
    return total;
  }

  RouteResponse list_own(const OnCallScope& call, const AlertQuery& query) {
    nlohmann::json listed = nlohmann::json::array();
    const auto total = visit_firing(call, query, [&](const VisibleAlert& one) {
      listed.push_back(render(one, false));
      if (query.mine == OwnAlerts::kPages)
        listed.back()["page_title"] = or_null(page_title_for(one));
    });
    if (!total) return total.error();
    return json_response({{"alerts", listed}, {"next", nullptr}, {"total", *total}});
  }

  RouteResponse get(std::string_view id) {
    const std::string key = alerts::record_key(id);
    if (key.empty()) return no_such_alert();
    const auto found = load(key, {});
    if (!found) return repairing();
    const auto& one = *found;
    return one ? json_response(render(*one, true)) : no_such_alert();
  }

  OrDenial<alerts::AlertReply> run_command(const OnCallScope& call, std::string_view alert,
                                           const AlertCommandBody& body,
                                           const crdt::RequestId& request_id) {
    const std::string& text = body.text;
    std::vector<std::string> ids{std::string(alert)};
    ids.insert(ids.end(), body.with.begin(), body.with.end());
    std::set<std::string> keys;
    std::vector<alerts::AlertRecord> records;
    for (const std::string& id : ids) {
      const std::string key = alerts::record_key(id);
      auto record = key.empty() ? alerts::AlertRecord() : alerts::load_record(context_, key);
      if (!record) return repairing();
      if (!access_.may_see(*record)) return no_such_alert();
      if (keys.insert(key).second) records.push_back(*std::move(record));
    }
    const Settings settings = settings_for(context_, caller_);
    const alerts::AlertRequest request = request_of(call, settings, request_id);
    if (caller_.guest && !is_own_answer(alerts::parse_answer(request, text)))
      return Denial(403, "a guest can only acknowledge or snooze an alert");
    const auto find = [this](std::string_view name) {
      const auto id = incident_named(context_, name);
      return id && access_.may_see(id->name()) ? id : std::nullopt;
    };
    const std::string others = caller_.guest ? "" : what_still_rings(watch_, moment_, records);
    alerts::AlertReply reply = run_alert_command(request, moment_, records, text, find, others);
    if (is_answer(alerts::parse_answer(request, text)))
      add_still_ringing(reply, context_, call.directory, request.actor,
                        alerts::pages_with(records));
    return reply;
  }

 private:
  static bool is_own_answer(const Command& command) {
    return is_answer(command) && !std::holds_alternative<SteerPage>(command);
  }

  static Denial no_such_alert() { return {404, "there is no such alert, or you may not see it"}; }
  static Denial repairing() { return {503, "this peer is repairing an alert; try another peer"}; }

  static std::string_view state_name(const alerts::Assessment& assessment) {
    return kAlertStateNames.at(static_cast<std::size_t>(assessment.state));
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
      for (const auto prefix : {documents::kGroupedAlert.prefix, documents::kKeyedAlert.prefix}) {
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

  // The people for whom a message of its unanswered pages has failed, and none has been accepted.
  nlohmann::json undelivered_for(const alerts::Assessment& assessment) {
    std::set<std::string> failed;
    std::set<std::string> reached;
    for (const alerts::KeptPage& kept : assessment.kept) {
      const Page* page = moment_.incident(kept.incident).find_page(kept.id);
      if (page == nullptr || kept.hold || page->failed.empty()) continue;
      reached.merge(page->reached());
      for (const auto& [route, outcome] : page->failed) {
        if (page->failure_of(route) != nullptr) failed.insert(route.substr(0, route.find(' ')));
      }
    }
    nlohmann::json people = nlohmann::json::array();
    for (const std::string& user : failed) {
      if (!reached.contains(user)) people.push_back(users::person_json(user, names_));
    }
    return people;
  }

  nlohmann::json next_for(const alerts::AlertRecord& record, const alerts::Assessment& assessment) {
    for (const alerts::KeptPage& kept : assessment.kept) {
      const Page* page = moment_.incident(record.current().incident).find_page(kept.id);
      const auto next = page == nullptr || kept.hold
                            ? std::nullopt
                            : next_turn(moment_.incident(kept.incident).id, *page, moment_.setup());
      if (!next) continue;
      nlohmann::json out{{"at", timestamp_text(next->at)}};
      for (const std::string& user : next->people)
        out["people"].push_back(users::person_json(user, names_));
      return out;
    }
    return nullptr;
  }

  // Returns what a message of the alert's waiting page would have as its title now, or "".
  std::string page_title_for(const VisibleAlert& visible) {
    const std::vector<alerts::KeptPage>& kept = visible.assessment.kept;
    if (kept.empty() || caller_.guest) return "";
    const auto [known, added] = page_titles_.try_emplace(kept.back().id);
    const Page* page = moment_.incident(visible.home.name()).find_page(known->first);
    if (!added || page == nullptr) return known->second;
    const WatchedAlerts ringing = ringing_in(watch_, moment_, visible.home, {page->id});
    if (ringing.empty()) return "";
    return known->second =
               plain_text(title_for(context_, moment_.around().config.settings, ringing,
                                    headline_of(watch_, ringing, page->alerts.count, true).text));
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

  // Returns nothing if there is no such alert for the caller, or if the query excludes it.
  crdt::Result<std::optional<VisibleAlert>> load(const std::string& key, const AlertQuery& query) {
    auto loaded = alerts::load_record(context_, key);
    if (!loaded) return loaded.error();
    WatchedAlert alert{*std::move(loaded), {}};
    if (!access_.may_see(alert.record)) return std::nullopt;
    const Home& home = home_of(alert.record.current().incident);
    if (query.incident && (home.is_service() || home != home_of(query.incident->name())))
      return std::nullopt;
    const std::string service = home.is_service() ? present_service(home.service())
                                                  : alert.route(moment_.around().config).service;
    if (!query.service.empty() && to_lower(service) != present_service(query.service))
      return std::nullopt;
    alerts::Assessment assessment = alert.assess(moment_);
    if (!query.state.empty() && state_name(assessment) != query.state) return std::nullopt;
    alert.caption = alerts::caption_of(alert.record.details.value().alert);
    const bool is_compared = assessment.state == alerts::AlertState::kFiring && !caller_.guest &&
                             !alert.record.is_hidden();
    std::string title = is_compared ? listed_name_of(watch_, alert) : alert.caption.name;
    return VisibleAlert{std::move(alert), home, service, std::move(assessment), std::move(title)};
  }

  nlohmann::json render(const VisibleAlert& visible, bool is_whole) {
    const auto& [alert, incident, service, assessment, title] = visible;
    const alerts::AlertRecord& record = alert.record;
    const alerts::Alert& sent = record.details->alert;
    const auto time = [](const std::optional<crdt::WallTime>& at) {
      return or_null(at ? timestamp_text(*at) : "");
    };
    const crdt::WallTime closed_at =
        record.end.closed_by.empty() ? crdt::WallTime() : record.end.stored_at;
    const alerts::Caption& caption = alert.caption;
    nlohmann::json out{
        {"id", alerts::alert_id(record.key)},
        {"title", plain_text(caption.name)},
        {"distinct_title", plain_text(title)},
        {"kind", plain_text(caption.kind)},
        {"summary", or_null(plain_text(caption.summary))},
        {"group", group_id_of(visible)},
        {"page", or_null(latest_page_of(record))},
        {"state", state_name(assessment)},
        {"attention", or_null(name_of(assessment.attention))},
        {"attention_by", users::person_json(assessment.by, names_)},
        {"attention_until", time(assessment.until)},
        {"silence", assessment.silence ? silence_json(*assessment.silence) : nlohmann::json()},
        {"incident", or_null(incident.is_service() ? "" : incident.name())},
        {"service", or_null(service)},
        {"token", or_null(record.details->token)},
        {"teams", caller_.guest ? std::set<std::string>()
                                : owners_of(alert.routing.value(), moment_.setup())},
        {"urgent", alert.routing.value().is_urgent},
        {"paged", paged_for(assessment)},
        {"undelivered", undelivered_for(assessment)},
        {"severity", or_null(alert.routing.value().severity)},
        {"started_at", time(sent.since.value_or(sent.id.start))},
        {"reported_at", time(record.reported())},
        {"resolved_at",
         time(record.firing() ? std::nullopt : std::optional(std::max(record.end.at, closed_at)))}};
    if (record.trial) out["would_page"] = would_page(*record.trial);
    if (!is_whole) return out;
    out["page_title"] = or_null(page_title_for(visible));
    out["next"] = next_for(record, assessment);
    out.update({{"source", users::person_json(record.current().actor, names_).value("name", "")},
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
  std::map<std::string, std::string> page_titles_;  // By page.
  users::NameCache names_{context_};
  alerts::AlertAccess access_{context_, caller_};
};

Denial repairing_rules() {
  return {503, "this peer is repairing the alert rules; try another peer"};
}

}  // namespace

OrDenial<FoundAlerts> find_firing(const OnCallScope& call, std::optional<OwnAlerts> mine,
                                  const std::string& service, std::size_t limit) {
  if (call.watch.config() == nullptr) return repairing_rules();
  std::vector<VisibleAlert> first;
  const auto keep = [&first](const VisibleAlert& one) { first.push_back(one); };
  const AlertQuery query{"firing", "", limit, std::nullopt, service, mine};
  const auto total = AlertLister(call.watch, call.caller).visit_firing(call, query, keep);
  if (!total) return total.error();
  return FoundAlerts{std::move(first), *total};
}

OrDenial<alerts::AlertReply> command_alert(const OnCallScope& call, std::string_view alert,
                                           const std::string& markup, std::string_view key) {
  const std::string text = plain_text(markup);
  if (call.watch.config() == nullptr) return repairing_rules();
  if (trim(text).empty() || utf8_length(trim(text)) > kAlertCommandCharsMax)
    return Denial(400, "$.text: expected a string of 1 to " +
                           std::to_string(kAlertCommandCharsMax) + " characters");
  const std::string content = json_text({{"text", text}});
  return AlertLister(call.watch, call.caller)
      .run_command(call, alert, {markup, {}},
                   crdt::request_id_of({call.caller.actor(), key, alert, content}));
}

RouteResponse get_alert(const OnCallRequest& call) {
  if (call.watch.config() == nullptr) return repairing_rules();
  return AlertLister(call.watch, call.caller).get(call.request.parts.at(0));
}

RouteResponse post_alert_command(const OnCallRequest& call) {
  if (call.watch.config() == nullptr) return repairing_rules();
  const auto body = read_alert_command(call.request);
  if (!body) return error_response(400, body.error().message);
  const auto reply = AlertLister(call.watch, call.caller)
                         .run_command(call, call.request.parts.at(0), *body, command_id_in(call));
  return reply ? reply_response(call.context, *reply) : reply.error();
}

void get_alerts(const OnCallRequest& call, const Respond& respond) {
  if (call.watch.config() == nullptr) return respond(repairing_rules());
  AlertLister lister(call.watch, call.caller);
  const auto query = read_alert_query(call.context, call.request.query);
  if (!query) return respond(error_response(400, query.error().message));
  if (query->mine) return respond(lister.list_own(call, *query));
  now_or_in_parts(call.context, kAlertLists, respond,
                  [&watch = call.watch, caller = call.caller,
                   list = lister.begin_list(*query)](Budget& budget) mutable {
                    return AlertLister(watch, caller).continue_list(list, budget);
                  });
}

}  // namespace slack::paging
