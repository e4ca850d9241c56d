#include "slack/features/paging/front/maintenance_api.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_file.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/hooks/release.h"

namespace slack::paging {
namespace {

constexpr std::size_t kWindowIdChars = 12;

// A window silences other people's pages, so not every member of the workspace may add one.
bool may_change_windows(const OnCallRequest& call) {
  const Caller& caller = call.request.caller;
  return permits(Access::kResponder, caller.role) &&
         (caller.user.empty() || call.setup.lists(caller.user));
}

RouteResponse refuse_window_change() {
  return error_response(403,
                        "only people who are set up for on-call can change a maintenance window");
}

nlohmann::json window_json(FeatureContext& context, const Window& window) {
  const std::string name(users::NameCache{context}(window.by));
  return {{"id", window.id},
          {"start", timestamp_text(window.start)},
          {"end", timestamp_text(window.end)},
          {"active", window.is_active(context.cluster_time())},
          {"match", window.match},
          {"services", window.services},
          {"scope", scope_text(window)},
          {"comment", window.comment},
          {"by", {{"id", window.by}, {"name", name.empty() ? window.by : name}}}};
}

// Returns the service of each firing alert that the window matches. Unless `with_private`, it
// leaves out private alerts, whose labels a count would reveal.
std::vector<std::string> firing_in_scope(const OnCallRequest& call, const Window& window,
                                         bool with_private) {
  std::vector<std::string> services;
  const alerts::AlertConfig* config = call.watch.config();
  if (config == nullptr) return services;
  for (const Home& home : call.watch.active_incidents()) {
    if (!with_private && !is_public_home(call.context, home)) continue;
    for (WatchedAlert* alert : call.watch.alerts_in(home).shown) {
      const alerts::AlertDetails& details = alert->record.details.value();
      const std::string& service = alert->route(*config).service;
      if (alert->record.state() == alerts::AlertState::kFiring &&
          (with_private || !details.is_private) && window.matches(details.window_labels(), service))
        services.push_back(service);
    }
  }
  return services;
}

// A window on other labels concerns the teams that have such an alert now. Otherwise every team
// would hear of each window for one host.
void tell_owners(const OnCallRequest& call, const Window& window) {
  if (!PersonId(window.by).is_person()) return;
  Window broad = window;
  std::erase_if(broad.match, [&](const auto& condition) {
    return condition.first != "service" &&
           (!window.services.empty() || condition.first == "severity" ||
            std::ranges::count(condition.second, "*") > 0);
  });
  const std::vector<std::string> firing = firing_in_scope(call, window, true);
  std::set<std::string> services(firing.begin(), firing.end());
  if (broad.matches({}, "")) services.insert("");
  Teams teams(call.setup);
  for (const std::string& name : call.setup.names(kServiceKeys)) {
    if (broad.matches({{"team", teams.owner_of(kServiceKeys, name)}}, name)) services.insert(name);
  }
  std::set<std::string> owners;
  for (const std::string& name : services) owners.insert(teams.owner_of(kServiceKeys, name));
  store_news(call.context,
             {call.context.cluster_time(), window.by,
              crdt::concat("has added a maintenance window from ", timestamp_text(window.start),
                           " until ", timestamp_text(window.end), ". It holds the pages of ",
                           scope_text(window), "."),
              teams_to_tell(call.setup, window.by, owners)});
}

RouteResponse serve_new_window(const OnCallRequest& call, bool is_preview) {
  if (!may_change_windows(call)) return refuse_window_change();
  const auto body = parse_json_file(call.request.body);
  if (!body) return error_response(400, "the body: " + body.error().message);
  std::optional<crdt::Error> error;
  Window window = read_window(ValueReader(*body, error, ""), call.context.cluster_time());
  if (error) return error_response(400, error->message);
  for (std::string& service : window.services) {
    service = present_name(call.setup.reader(), kServiceKeys, service);
    if (!call.setup.service(service))
      return error_response(400, "services: there is no service " + quote_typed(service));
  }
  if (!window.services.empty() && !call.context.all_peers_support(kRelease04.paging)) {
    return error_response(422,
                          "services: some peer may run a release without services, and would hold "
                          "all alerts; match the label service=NAME instead");
  }
  if (is_preview) {
    const bool is_operator = call.request.caller.role == Role::kOperator;
    return json_response({{"scope", scope_text(window)},
                          {"firing", firing_in_scope(call, window, is_operator).size()}});
  }
  window.by = call.request.caller.actor();
  const std::string_view key = call.request.idempotency_key;
  window.id = to_string(key.empty() ? call.context.unique_id()
                                    : crdt::request_id_of({window.by, key, call.request.body}))
                  .substr(0, kWindowIdChars);
  const Maintenance maintenance(call.setup.people().reader());
  if (const Window* earlier = maintenance.find(window.id)) {
    return json_response(window_json(call.context, *earlier), 201);
  }
  const auto stored = add_window(call.context, window);
  if (!stored) return error_response(422, stored.error().message);
  call.request.audit({"maintenance.start",
                      window.id,
                      {{"scope", scope_text(window)},
                       {"start", timestamp_text(window.start)},
                       {"end", timestamp_text(window.end)}}});
  tell_owners(call, window);
  return json_response(window_json(call.context, window), 201);
}

}  // namespace

RouteResponse get_maintenance(const OnCallRequest& call) {
  const auto document = call.context.copy_of(std::string(kMaintenanceKey));
  if (!document) return error_response(503, document.error().message);
  const Maintenance maintenance(call.setup.people().reader());
  nlohmann::json windows = nlohmann::json::array();
  for (const Window& window : maintenance.windows()) {
    if (window.end > call.context.cluster_time())
      windows.push_back(window_json(call.context, window));
  }
  return json_response({{"windows", std::move(windows)}, {"may_change", may_change_windows(call)}});
}

RouteResponse post_maintenance(const OnCallRequest& call) {
  return serve_new_window(call, /*is_preview=*/false);
}

RouteResponse preview_maintenance(const OnCallRequest& call) {
  return serve_new_window(call, /*is_preview=*/true);
}

RouteResponse delete_maintenance(const OnCallRequest& call) {
  if (!may_change_windows(call)) return refuse_window_change();
  const Maintenance maintenance(call.setup.people().reader());
  const Window* window = maintenance.find(call.request.parts.at(0));
  if (window == nullptr) {
    return error_response(
        404, "there is no maintenance window " + quote_typed(call.request.parts.at(0)));
  }
  if (window->end > call.context.cluster_time()) {
    if (!end_window(call.context, *window)) {
      return error_response(503, "this peer could not store the change; try another peer");
    }
    call.request.audit({"maintenance.end", window->id});
  }
  return json_response({{"id", window->id}});
}

}  // namespace slack::paging
