#include "slack/features/paging/front/maintenance_api.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_file.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/people/people.h"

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
  if (!may_change_windows(call)) return refuse_window_change();
  const auto body = parse_json_file(call.request.body);
  if (!body) return error_response(400, "the body: " + body.error().message);
  std::optional<crdt::Error> error;
  Window window = read_window(ValueReader(*body, error, ""), call.context.cluster_time());
  if (error) return error_response(400, error->message);
  for (const std::string& service : window.services) {
    if (!call.setup.service(service))
      return error_response(400, "services: there is no service " + quote_typed(service));
  }
  if (!window.services.empty() && !call.context.all_peers_support(kAlertRecordsVersion)) {
    return error_response(422,
                          "services: some peer may run a release without services, and would hold "
                          "all alerts; match the label service=NAME instead");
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
  return json_response(window_json(call.context, window), 201);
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
