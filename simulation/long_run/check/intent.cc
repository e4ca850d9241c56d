#include "simulation/long_run/check/intent.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "simulation/long_run/check/staff.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/spelling.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

// For the four standard severities.
Rank rank_of(std::string_view word) {
  static const std::map<std::string, Rank> kRanks{
      {"critical", Rank::kFirst}, {"p1", Rank::kFirst},  {"sev1", Rank::kFirst},
      {"error", Rank::kSecond},   {"p2", Rank::kSecond}, {"sev2", Rank::kSecond},
      {"warning", Rank::kThird},  {"p3", Rank::kThird},  {"sev3", Rank::kThird},
      {"info", Rank::kFourth},    {"p4", Rank::kFourth}, {"sev4", Rank::kFourth},
      {"p5", Rank::kFourth}};
  const auto found = kRanks.find(slack::to_lower(word));
  return found == kRanks.end() ? Rank::kUnknown : found->second;
}

// Whether the alert would match if it had another word for its severity.
bool names_same_rank(const slack::oncall::Matcher& match, slack::Labels labels) {
  const Rank rank = rank_of(slack::label_value(labels, "severity"));
  const auto words = match.patterns.find("severity");
  if (rank == Rank::kUnknown || words == match.patterns.end()) return false;
  return std::ranges::any_of(words->second, [&](const std::string& word) {
    slack::set_label(labels, "severity", word);
    return rank_of(word) == rank && match.matches(labels);
  });
}

std::string page_of_severity(const json& file, Rank rank) {
  for (const json& severity : child(child(file, "settings"), "severities")) {
    if (rank_of(string_at(severity, "label")) == rank) return string_at(severity, "page");
  }
  return "";
}

slack::oncall::Hours hours_of(json hours) {
  slack::oncall::respell_times(hours);
  std::optional<crdt::Error> error;
  slack::oncall::Hours read =
      slack::oncall::read_hours(slack::ValueReader(hours, error), "hold_urgent");
  CHECK(!error);
  return read;
}

// Returns null if no route takes the alert.
json route_taken(const json& service, const slack::Labels& labels, Rank rank, Time began) {
  for (const json& one : child(service, "routes")) {
    if (child(one, "confirmed") == false && rank <= Rank::kUnknown) continue;
    if (one.contains("hours") && next_opening(hours_of(one["hours"]), began) != began) continue;
    if (matcher_of(child(one, "match")).matches(labels)) return one;
  }
  return nullptr;
}

bool has_route_with_hours(const json& service) {
  return std::ranges::any_of(child(service, "routes"),
                             [](const json& one) { return one.contains("hours"); });
}

void add_service(Route& route, const json& service, const slack::Labels& labels, Time began) {
  const json taken = route_taken(service, labels, route.rank, began);
  const std::string policy = child(taken, "notify") == false
                                 ? ""
                                 : string_at(taken.contains("policy") ? taken : service, "policy");
  if (!policy.empty()) route.policies.insert(policy);
  if (route.policies.empty()) route.silenced_by = "notify: false";
  if (slack::true_at(service, "trial")) route.silenced_by = "trial";
  const auto is_own = [&](const json& word) {
    return rank_of(word.get<std::string>()) == route.rank;
  };
  route.is_urgent = route.rank == Rank::kUnknown ||
                    (service.contains("urgent") ? std::ranges::any_of(service["urgent"], is_own)
                                                : route.rank < Rank::kUnknown);
  route.is_urgent &= child(service, "urgent") != json::array();
  route.close_after = duration_at(taken, "close_after", duration_at(service, "close_after"));
  const json& group_by = child(service, "group_by");
  const auto has_label = [&](const json& name) {
    return !slack::label_value(labels, name.get<std::string>()).empty();
  };
  if (group_by == json::array() || std::ranges::any_of(group_by, has_label)) {
    route.group = route.service;
    for (const json& name : group_by)
      route.group.append(" ").append(slack::label_value(labels, name.get<std::string>()));
    route.group_interval = duration_at(service, "group_interval", 5min);
  }
  if (slack::true_at(child(service, "hours"), "hold_urgent"))
    route.urgent_hours = hours_of(service["hours"]);
}

}  // namespace

slack::oncall::Matcher matcher_of(const json& match) {
  std::optional<crdt::Error> ignored;
  slack::oncall::RegexBudget budget;
  return slack::oncall::read_matcher(slack::ValueReader(match, ignored), budget);
}

Time next_opening(const slack::oncall::Hours& hours, Time at) {
  return hours.next_opening(zone_offset, wall_time(at)) - kFirstDay;
}

bool Window::covers(const slack::Labels& labels, const std::string& service, Time at) const {
  return start <= at && at < end && (services.empty() || services.contains(service)) &&
         match.matches(labels) && (!hours || next_opening(*hours, at) == at);
}

std::string Intent::present(const std::string& name) const {
  return present_names_.contains(name) ? present_names_.at(name) : name;
}

Intent::Intent(json file, Names present_names)
    : file_(std::move(file)), present_names_(std::move(present_names)) {
  for (const json& rule : child(child(file_, "alerts"), "rules"))
    rules_.push_back(matcher_of(child(rule, "match")));
  for (const auto& [name, entry] : child(file_, "maintenance").items()) {
    Window window{.match = matcher_of(child(entry, "match")),
                  .start = parse_instant(string_at(entry, "start")).value_or(Time()),
                  .end = parse_instant(string_at(entry, "end")).value_or(Time::max()),
                  .name = name};
    for (const json& service : child(entry, "services")) window.services.insert(present(service));
    if (entry.contains("hours")) window.hours = hours_of(entry["hours"]);
    windows.push_back(std::move(window));
  }
  const json& safeguards = child(file_, "safeguards");
  fallback = safeguards.contains("fallback") ? string_at(safeguards, "fallback") : kOperators;
  if (fallback == "never") fallback.clear();
  if (string_at(safeguards, "repeat_after") != "never")
    repeat_after = duration_at(safeguards, "repeat_after", 1h);
  ack_timeout = string_at(safeguards, "ack_timeout") == "never"
                    ? std::chrono::days(1000)
                    : duration_at(safeguards, "ack_timeout", 24h);
  mute_after_resolve = duration_at(safeguards, "mute_after_resolve", 10min);
}

const json& Intent::rule_for(const slack::Labels& labels) const {
  static const json kNone;
  for (std::size_t i = 0; i < rules_.size(); ++i) {
    const json& rule = file_["alerts"]["rules"][i];
    if (rules_[i].matches(labels) || (rule.contains("page") && names_same_rank(rules_[i], labels)))
      return rule;
  }
  return kNone;
}

Route Intent::route(const slack::Labels& labels, const std::string& bound_service,
                    Time began) const {
  const json& rule = rule_for(labels);
  Route route{.rank = rank_of(rule.contains("severity") ? string_at(rule, "severity")
                                                        : slack::label_value(labels, "severity"))};
  for (std::size_t i = 0; i < rules_.size(); ++i) {
    route.is_private |=
        slack::true_at(file_["alerts"]["rules"][i], "private") && rules_[i].matches(labels);
  }
  route.policies = {string_at(rule, "page"), page_of_severity(file_, route.rank)};
  route.policies.erase("");
  route.is_urgent = route.rank <= Rank::kUnknown || !route.policies.empty();
  std::string service = bound_service.empty() ? string_at(rule, "service") : bound_service;
  if (service.empty())
    service = slack::label_value(labels, string_at(child(rule, "service"), "label"));
  service = present(service);
  if (const json* entry = slack::member(child(file_, "services"), service)) {
    const std::string other =
        present(string_at(route_taken(*entry, labels, route.rank, began), "service"));
    route.service = file_["services"].contains(other) ? other : service;
    add_service(route, file_["services"][route.service], labels, began);
    route.has_hours =
        has_route_with_hours(*entry) || has_route_with_hours(file_["services"][route.service]);
    if (slack::true_at(*entry, "trial")) route.silenced_by = "trial";
  }
  if (child(rule, "notify") == false) route.silenced_by = "notify: false";
  const bool pages_at_all = !child(file_, "policies").empty() || !child(file_, "services").empty();
  const bool names_fallback = !fallback.empty() && fallback != kOperators;
  if (slack::true_at(rule, "ignore") ||
      (!pages_at_all && route.policies.empty() && !names_fallback))
    route.silenced_by = "ignore";
  const bool lacks_priority = slack::label_value(labels, "integration") == "opsgenie" &&
                              slack::label_value(labels, "severity").empty();
  if (!lacks_priority || !route.is_urgent || !route.policies.empty() || !route.silenced_by.empty())
    return route;
  // It pages whom P3 would page, and stays urgent.
  slack::Labels as_p3 = labels;
  slack::set_label(as_p3, "severity", "P3");
  Route other = this->route(as_p3, bound_service, began);
  if (other.policies.empty() || !other.silenced_by.empty()) return route;
  other.rank = route.rank;
  other.is_urgent =
      child(child(child(file_, "services"), other.service), "urgent") != json::array();
  return other.is_urgent || !names_fallback ? other : route;
}

}  // namespace simulation::long_run
