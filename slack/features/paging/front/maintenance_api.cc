#include "slack/features/paging/front/maintenance_api.h"

#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

constexpr std::size_t kWindowIdChars = 12;

// A window silences other people's pages, so not every member of the workspace may add one.
bool may_change_windows(const OnCallScope& call) {
  const Caller& caller = call.caller;
  return permits(Access::kResponder, caller.role) &&
         (caller.user.empty() || call.setup.lists(caller.user));
}

Denial refuse_window_change() {
  return Denial(403, "only people who are set up for on-call can change a maintenance window");
}

nlohmann::json window_json(FeatureContext& context, const Window& window) {
  users::SharedReader reader(users::view_of(context));
  const std::string name(users::NameCache{context}(window.by));
  return {{"id", window.id},
          {"start", timestamp_text(window.start)},
          {"end", timestamp_text(window.end)},
          {"active", window.is_active(context.cluster_time())},
          {"match", window.match},
          {"services", window.services},
          {"scope", shown_scope(reader, window)},
          {"comment", window.comment},
          {"by", {{"id", window.by}, {"name", name.empty() ? window.by : name}}}};
}

// Returns the service of each firing alert that the window matches. Unless `with_private`, it
// leaves out private alerts, whose labels a count would reveal.
std::vector<std::string> firing_in_scope(const OnCallScope& call, const Window& window,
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
          (with_private || !details.is_private) &&
          window.matches(details.window_labels(), service, alerts::alert_id(alert->record.key)))
        services.push_back(service);
    }
  }
  return services;
}

// A window on other labels concerns the teams that have such an alert now. Otherwise every team
// would hear of each window for one host.
void tell_owners(const OnCallScope& call, const Window& window) {
  Window broad = window;
  std::erase_if(broad.match, [&](const auto& condition) {
    return condition.first != "service" &&
           (!window.services.empty() || condition.first == "severity" ||
            std::ranges::contains(condition.second, "*"));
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
              crdt::concat("has added a maintenance window from ", absolute_time(window.start),
                           " until ", absolute_time(window.end), ". It holds the pages of ",
                           shown_scope(call.setup.reader(), window), "."),
              teams_to_tell(call.setup, window.by, owners)});
}

// Replaces the shown names in a request. read_window() refuses whatever is not a name.
crdt::Result<void> use_service_keys(FeatureContext& context, nlohmann::json& body) {
  if (!body.is_object() || !body.contains("services")) return {};
  for (nlohmann::json& service : body["services"]) {
    if (!service.is_string()) continue;
    const auto key = entry_key(context, kServiceKeys, service.get_ref<const std::string&>());
    if (!key) return key.error();
    if (!is_name(*key))
      return crdt::Error("there is no service " + quote_typed(service.get<std::string>()));
    service = *key;
  }
  return {};
}

// Gives the services their present names.
OrDenial<void> resolve_services(const OnCallScope& call, Window& window) {
  for (std::string& service : window.services) {
    service = present_name(call.setup.reader(), kServiceKeys, service);
    if (!call.setup.service(service))
      return Denial(400, "services: there is no service " + quote_typed(service));
  }
  return {};
}

// A repeat with the same `key` and `content` returns the earlier window.
OrDenial<Window> start_window(const OnCallScope& call, Window window, std::string_view key,
                              std::string_view content) {
  window.by = call.caller.actor();
  window.id = to_string(key.empty() ? call.context.unique_id()
                                    : crdt::request_id_of({window.by, key, content}))
                  .substr(0, kWindowIdChars);
  const Maintenance maintenance(call.setup.people().reader());
  if (const Window* earlier = maintenance.find(window.id)) return *earlier;
  const auto stored = add_window(call.context, window);
  if (!stored) return Denial(422, stored.error().message);
  call.audit({"maintenance.start",
              window.id,
              {{"scope", scope_text(window)},
               {"start", timestamp_text(window.start)},
               {"end", timestamp_text(window.end)}}});
  tell_owners(call, window);
  return window;
}

RouteResponse serve_new_window(const OnCallRequest& call, bool is_preview) {
  if (!may_change_windows(call)) return refuse_window_change();
  auto body = parse_json_file(call.request.body);
  if (!body) return error_response(400, "the body: " + body.error().message);
  if (const auto keyed = use_service_keys(call.context, *body); !keyed)
    return error_response(400, "services: " + keyed.error().message);
  std::optional<crdt::Error> error;
  Window window = read_window(ValueReader(*body, error, ""), call.context.cluster_time());
  if (error) return error_response(400, error->message);
  if (const auto known = resolve_services(call, window); !known) return known.error();
  if (is_preview) {
    const bool is_operator = call.caller.role == Role::kOperator;
    return json_response({{"scope", shown_scope(call.setup.reader(), window)},
                          {"firing", firing_in_scope(call, window, is_operator).size()}});
  }
  const auto started = start_window(call, window, call.request.idempotency_key, call.request.body);
  return started ? json_response(window_json(call.context, *started), 201) : started.error();
}

}  // namespace

OrDenial<std::vector<Window>> open_windows(const OnCallScope& call) {
  const auto document = call.context.copy_of(documents::kMaintenance.key());
  if (!document) return Denial(503, document.error().message);
  std::vector<Window> windows = Maintenance(call.setup.people().reader()).windows();
  std::erase_if(windows, [&](const Window& one) { return one.end <= call.context.cluster_time(); });
  return windows;
}

OrDenial<Window> hold_service(const OnCallScope& call, const std::string& service,
                              std::chrono::minutes duration, std::string_view key) {
  if (!may_change_windows(call)) return refuse_window_change();
  if (duration > kWindowLengthMax)
    return Denial(400, "duration: expected a duration from 1s to " +
                           crdt::compact_duration(kWindowLengthMax) +
                           R"(, such as "10m" or "1h30m")");
  const auto now = std::chrono::floor<std::chrono::seconds>(call.context.cluster_time());
  Window window{.id = {}, .start = now, .end = now + duration, .services = {service}};
  if (const auto known = resolve_services(call, window); !known) return known.error();
  return start_window(call, window, key,
                      json_text({{"services", nlohmann::json::array({service})},
                                 {"duration", std::to_string(duration.count()) + 'm'}}));
}

std::vector<alerts::AlertRecord> returned_alerts(FeatureContext& context,
                                                 const std::vector<PageRef>& pages) {
  std::vector<alerts::AlertRecord> records;
  for (const PageRef& ref : pages) {
    const auto found = PageStore(context).find(ref);
    if (!found || !found->page || !is_public_home(context, found->incident)) continue;
    const PageAlerts& named = found->page->alerts;
    if (!named.is_back || named.count > named.first.size()) continue;
    for (const PagedAlert& alert : named.first) {
      const auto record = alerts::view_record(context, alerts::record_key(alert.id));
      if (record && record->details && !record->details->is_private) records.push_back(*record);
    }
  }
  return records;
}

std::string hold_returned_alerts(const OnCallScope& call, const std::vector<PageRef>& pages) {
  if (!may_change_windows(call)) return capitalized(refuse_window_change().message) + '.';
  const std::vector<alerts::AlertRecord> records = returned_alerts(call.context, pages);
  if (records.empty()) return "This page has no alert to hold.";
  const auto now = std::chrono::floor<std::chrono::seconds>(call.context.cluster_time());
  for (const alerts::AlertRecord& record : records) {
    const alerts::AlertDetails& details = record.details.value();
    Window window{.id = {}, .start = now, .end = now + kReturnedAlertHold};
    window.comment = plain_text(alerts::caption_of(details.alert).name) + " kept coming back.";
    window.match[kAlertIdLabel] = {alerts::alert_id(record.key)};
    // It rings again at another severity.
    if (const auto severity = label_value(details.window_labels(), "severity"); !severity.empty())
      window.match["severity"] = {to_lower(severity)};
    if (!details.last_service.empty()) window.services = {details.last_service};
    const auto started = start_window(call, window, pages.front().page, record.key);
    if (!started) return capitalized(started.error().message) + '.';
  }
  return "A maintenance window holds it for " + duration_text(kReturnedAlertHold) +
         ". You can end that in the console.";
}

OrDenial<void> close_window(const OnCallScope& call, std::string_view id) {
  if (!may_change_windows(call)) return refuse_window_change();
  const Maintenance maintenance(call.setup.people().reader());
  const Window* window = maintenance.find(id);
  if (window == nullptr) return Denial(404, "there is no maintenance window " + quote_typed(id));
  if (window->end <= call.context.cluster_time()) return {};
  if (!end_window(call.context, *window))
    return Denial(503, "this peer could not store the change; try another peer");
  call.audit({"maintenance.end", window->id});
  return {};
}

bool close_unseen_windows(const OnCallScope& call, const std::string& service,
                          std::string_view key) {
  if (!may_change_windows(call) || !call.setup.service(service)) return false;
  note_end_of_maintenance(
      call.context, service,
      {crdt::request_id_of({key}), call.caller.actor(), call.context.cluster_time()});
  return true;
}

RouteResponse get_maintenance(const OnCallRequest& call) {
  const auto open = open_windows(call);
  if (!open) return open.error();
  nlohmann::json windows = nlohmann::json::array();
  for (const Window& window : *open) windows.push_back(window_json(call.context, window));
  return json_response({{"windows", std::move(windows)}, {"may_change", may_change_windows(call)}});
}

RouteResponse post_maintenance(const OnCallRequest& call) {
  return serve_new_window(call, /*is_preview=*/false);
}

RouteResponse preview_maintenance(const OnCallRequest& call) {
  return serve_new_window(call, /*is_preview=*/true);
}

RouteResponse delete_maintenance(const OnCallRequest& call) {
  const auto closed = close_window(call, call.request.parts.at(0));
  return closed ? json_response({{"id", call.request.parts.at(0)}}) : closed.error();
}

}  // namespace slack::paging
