#include "slack/domain/oncall/service.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/service_keys.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kSeverityNamesMax = 20;
constexpr std::size_t kServiceRoomsMax = 5;
constexpr std::size_t kServiceRoutesMax = 100;
constexpr std::size_t kGroupLabelsMax = 20;
constexpr std::chrono::hours kGroupIntervalMax{1};
constexpr std::chrono::days kCloseAfterMax{365};

SeverityNames read_severity_names(const ValueReader& list) {
  if (!list.present()) return std::nullopt;
  std::vector<std::string> names;
  for (const ValueReader& item :
       list.json().is_string() ? std::vector{list} : list.items(0, kSeverityNamesMax)) {
    names.push_back(to_lower(trim(item.text(1, 32))));
  }
  return names;
}

std::optional<std::chrono::seconds> read_close_after(const ValueReader& value) {
  if (!value.present()) return std::nullopt;
  return read_delay(value, std::chrono::seconds(1), kCloseAfterMax);
}

ServiceRoute read_route(const ValueReader& item, const std::string& own_policy, RegexBudget& budget,
                        MatchRisk risk) {
  item.expect_keys({"close_after", "confirmed", "hours", "match", "notify", "policy", "service"});
  if (!item["match"].present() && !item["hours"].present())
    item["match"].fail("is missing; expected labels such as {env: staging}, or {} for all");
  ServiceRoute route{read_matcher(item["match"], budget, risk), ""};
  route.close_after = read_close_after(item["close_after"]);
  const bool notifies = !item["notify"].present() || item["notify"].boolean();
  const auto targets = std::ranges::count(
      std::array{!notifies, item["policy"].present(), item["service"].present()}, true);
  if (targets > 1 || (targets == 0 && !route.close_after))
    item.fail("expected either `policy` or `notify: false`, or else `service`");
  if (notifies) route.policy = item["policy"].present() ? read_name(item["policy"]) : own_policy;
  route.is_confirmed = !item["confirmed"].present() || item["confirmed"].boolean();
  if (notifies && !route.is_confirmed)
    item["confirmed"].fail("applies only to a route with `notify: false`");
  if (item["service"].present()) route.service = read_name(item["service"]);
  if (route.close_after && !route.service.empty())
    item["close_after"].fail("belongs in the service that takes these alerts");
  if (const ValueReader hours = item["hours"]; hours.present()) {
    route.hours = read_hours(hours);
  }
  route.match.lacks_part |= item["hours"].has_skipped_part();
  return route;
}

std::vector<ServiceRoute> read_routes(const ValueReader& list, const std::string& own_policy) {
  std::vector<ServiceRoute> routes;
  bool has_hours = false;
  RegexBudget budget;
  for (const ValueReader& item : optional_items(list, kServiceRoutesMax)) {
    ServiceRoute route = read_route(item, own_policy, budget, match_risk_of(item, list));
    has_hours |= route.hours.has_value();
    if (has_hours && route.policy.empty()) {
      item["notify"].fail(
          "an alert that begins at the wrong time would stay silent for as long as it fires. Put "
          "this route before those with `hours`. To make alerts wait, use the service's `hours` or "
          "a maintenance window");
    }
    if (!route.match.lacks_part) routes.push_back(std::move(route));
  }
  // The alerts of a route that is not understood must not end in one that pages nobody.
  if (list.has_skipped_part())
    std::erase_if(routes, [](const ServiceRoute& route) { return route.policy.empty(); });
  return routes;
}

void read_grouping(const ValueReader& root, Service& service) {
  const ValueReader list = root["group_by"];
  if (const ValueReader interval = root["group_interval"]; interval.present()) {
    if (!list.present()) interval.fail("needs `group_by`");
    service.group_interval = read_delay(interval, std::chrono::seconds(0), kGroupIntervalMax);
  }
  if (!list.present()) return;
  std::set<std::string> names;
  for (const ValueReader& item :
       list.json().is_string() ? std::vector{list} : list.items(0, kGroupLabelsMax)) {
    const std::string name = to_lower(item.text(1, 200));
    // To Alertmanager, "..." means no grouping. Here it would put all alerts into one group.
    if (!is_plain_label_name(name) || name == "..." || name.find_first_of(",*") != name.npos)
      item.fail("expected a list of labels' names, such as [cluster, env]");
    names.insert(name);
  }
  if (!list.has_skipped_part()) service.group_by = std::move(names);
}

}  // namespace

const ServiceRoute* Service::route_for(const Labels& labels, const ZoneLookup& zones,
                                       crdt::WallTime time, bool is_minor) const {
  const auto found = std::ranges::find_if(routes, [&](const ServiceRoute& route) {
    if (route.policy.empty() && !route.match.may_silence(labels)) return false;
    if (!route.is_confirmed && !is_minor) return false;
    return route.match.matches(labels) &&
           (!route.hours || crdt::injected(crdt::Bug::kRouteIgnoresHours) ||
            route.hours->is_open(zones, time));
  });
  return found == routes.end() ? nullptr : &*found;
}

std::set<std::string> Service::policies() const {
  std::set<std::string> all{policy};
  for (const ServiceRoute& route : routes) all.insert(route.policy);
  all.erase("");
  return all;
}

Service read_service(const ValueReader& root) {
  root.expect_keys({"channel", "close_after", "group_by", "group_interval", "hours", "incident",
                    "keys", "name", "policy", "rooms", "routes", "team", "trial", "urgent"});
  check_name_and_team(root);
  if (!root["policy"].present())
    root["policy"].fail("is missing; name the policy or schedule that its alerts page");
  Service service{.policy = read_name(root["policy"]),
                  .urgent = read_severity_names(root["urgent"]),
                  .incident = read_severity_names(root["incident"])};
  if (root["channel"].present()) {
    service.channel =
        read_slack_id(root["channel"], "CG", R"(a channel's id, such as "C012AB3CD")");
  }
  if (const ValueReader hours = root["hours"]; hours.present()) {
    service.hours = read_hours(hours, "hold_urgent");
    service.holds_urgent = hours["hold_urgent"].present() && hours["hold_urgent"].boolean();
  }
  service.routes = read_routes(root["routes"], service.policy);
  read_grouping(root, service);
  service.keys = read_service_keys(root["keys"]);
  service.is_trial = root["trial"].present() && root["trial"].boolean();
  service.close_after = read_close_after(root["close_after"]);
  if (const ValueReader rooms = root["rooms"]; rooms.present()) {
    for (const ValueReader& room :
         rooms.json().is_string() ? std::vector{rooms} : rooms.items(0, kServiceRoomsMax)) {
      service.rooms.insert(PersonId::of_room(read_name(room)));
    }
  }
  // A part that is not understood must not make an alert wait.
  if (root["urgent"].has_skipped_part()) service.urgent = std::vector<std::string>(1);
  if (root["hours"].has_skipped_part()) service.hours.reset();
  return service;
}

}  // namespace slack::oncall
