#include "slack/domain/oncall/service.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/oncall/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kSeverityNamesMax = 20;
constexpr std::size_t kServiceRoomsMax = 5;
constexpr std::size_t kServiceRoutesMax = 100;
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

std::vector<ServiceRoute> read_routes(const ValueReader& list) {
  std::vector<ServiceRoute> routes;
  for (const ValueReader& item : optional_items(list, kServiceRoutesMax)) {
    item.expect_keys({"match", "notify", "policy"});
    if (!item["match"].present())
      item["match"].fail("is missing; expected labels such as {env: staging}, or {} for all");
    ServiceRoute route{read_matcher(item["match"]), ""};
    const bool notifies = !item["notify"].present() || item["notify"].boolean();
    if (notifies != item["policy"].present())
      item.fail("expected either `policy` or `notify: false`");
    if (notifies) route.policy = read_name(item["policy"]);
    if (!route.match.lacks_part) routes.push_back(std::move(route));
  }
  // The alerts of a route that is not understood must not end in one that pages nobody.
  if (list.has_skipped_part())
    std::erase_if(routes, [](const ServiceRoute& route) { return route.policy.empty(); });
  return routes;
}

}  // namespace

const std::string& Service::policy_for(const Labels& labels) const {
  const auto found = std::ranges::find_if(
      routes, [&](const ServiceRoute& route) { return route.match.matches(labels); });
  return found == routes.end() ? policy : found->policy;
}

std::set<std::string> Service::policies() const {
  std::set<std::string> all{policy};
  for (const ServiceRoute& route : routes) all.insert(route.policy);
  all.erase("");
  return all;
}

Service read_service(const ValueReader& root) {
  root.expect_keys({"channel", "close_after", "hours", "incident", "keys", "name", "policy",
                    "rooms", "routes", "team", "trial", "urgent"});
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
    hours.expect_keys({"days", "from", "hold_urgent", "periods", "to", "to_day", "zone"});
    service.hours = read_hours(hours);
    service.holds_urgent = hours["hold_urgent"].present() && hours["hold_urgent"].boolean();
  }
  service.routes = read_routes(root["routes"]);
  service.keys = read_service_keys(root["keys"]);
  service.is_trial = root["trial"].present() && root["trial"].boolean();
  if (root["close_after"].present())
    service.close_after = read_delay(root["close_after"], std::chrono::seconds(1), kCloseAfterMax);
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
