#include "node/admin/api.h"

#include <algorithm>
#include <array>
#include <optional>

#include "node/admin/apply.h"
#include "node/admin/caller.h"
#include "node/admin/config.h"
#include "node/admin/config_watch.h"
#include "node/admin/forget.h"
#include "node/admin/grants.h"
#include "node/admin/import.h"
#include "node/admin/incident_events.h"
#include "node/admin/peers.h"
#include "node/state/metrics.h"
#include "slack/feature/route.h"
#include "slack/text/exact_json.h"
#include "slack/text/json_reader.h"
#include "slack/text/json_writer.h"

namespace node {
namespace {

using slack::Access;

constexpr std::string_view kPrometheus = "text/plain; version=0.0.4";

void reply(Effects& effects, const HttpRequest& to, int status, std::string body,
           std::string_view content_type = kJson) {
  effects.replies.push_back({to.exchange, status, content_type, std::move(body), false});
}

void refuse(Effects& effects, const HttpRequest& to, int status, std::string_view why) {
  std::string body;
  slack::JsonWriter json(body);
  json.begin_object().field("error", why).end_object();
  reply(effects, to, status, std::move(body));
}

void serve_status(AdminContext& context, const AdminRequest& request) {
  reply(context.effects, request.http, 200, to_json(context.status()));
}

void serve_metrics(AdminContext& context, const AdminRequest& request) {
  reply(context.effects, request.http, 200, to_prometheus(context.status()), kPrometheus);
}

std::vector<AdminRoute> all_routes(const AdminContext& context) {
  std::vector<AdminRoute> routes(admin_routes().begin(), admin_routes().end());
  routes.insert(routes.end(), context.more_routes.begin(), context.more_routes.end());
  return routes;
}

void serve_routes(AdminContext& context, const AdminRequest& request) {
  nlohmann::json routes = nlohmann::json::array();
  for (const AdminRoute& route : all_routes(context)) {
    routes.push_back({{"method", route.method},
                      {"path", route.path},
                      {"role", to_string(route.access)},
                      {"what", route.what}});
  }
  answer(context, request, {{"routes", std::move(routes)}});
}

constexpr std::array kRoutes{
    AdminRoute{"GET", "/", Access::kReader, "what there is here", serve_routes},
    AdminRoute{"GET", "/admins", Access::kReader, "who was granted what", serve_admins},
    AdminRoute{"POST", "/admins/grant", Access::kOperator,
               "lets a token in at every peer: {name, role, hash}; ?wait=local|N|all&timeout=2s",
               serve_grant},
    AdminRoute{"POST", "/admins/revoke", Access::kOperator,
               "shuts a name's token out, for ever: {name}; ?wait=local|N|all&timeout=2s",
               serve_revoke},
    AdminRoute{"POST", "/apply", Access::kOperator,
               "Apply a file of models and settings; ?dry_run=true&prune=true&wait=local|N|all",
               serve_apply},
    AdminRoute{"GET", "/config", Access::kReader,
               "one page of keys with their values; ?prefix=P&after=NEXT", serve_config_list},
    AdminRoute{"GET", "/config/", Access::kReader, "a key's value and version", serve_config_get},
    AdminRoute{"PUT", "/config/", Access::kOperator, "sets a key: {value, if_version}",
               serve_config_put},
    AdminRoute{"DELETE", "/config/", Access::kOperator,
               "deletes a key; ?if_version=V&wait=local|N|all&timeout=2s", serve_config_delete},
    AdminRoute{"GET", "/events", Access::kOperator,
               "incident events as server-sent events; ?type=T&incident=T1/C1&since=S&follow=false",
               serve_events},
    AdminRoute{"POST", "/forget", Access::kOperator,
               "forgets on every peer, for ever: {before: seconds} or {channel: \"T1/C1\"}; "
               "?wait=local|N|all&timeout=2s",
               serve_forget},
    AdminRoute{"POST", "/import", Access::kOperator,
               "join lines of an export: {\"lines\": [...]}; ?wait=local|N|all&timeout=2s",
               serve_import},
    AdminRoute{"GET", "/metrics", Access::kReader, "figures for Prometheus", serve_metrics},
    AdminRoute{"GET", "/peers", Access::kReader, "who belongs to the cluster", serve_peers},
    AdminRoute{"GET", "/peers/", Access::kReader, "what was signed about the member of a key",
               serve_peer_entries},
    AdminRoute{"POST", "/peers/entries", Access::kOperator, "takes {entry}, a signed roster entry",
               serve_peers_entry},
    AdminRoute{"POST", "/peers/invite", Access::kOperator,
               "takes {permit}, signed; gives what its joiner needs", serve_peers_invite},
    AdminRoute{"POST", "/peers/withdraw", Access::kOperator,
               "takes {withdrawal}, signed: its token lets nobody in", serve_peers_withdraw},
    AdminRoute{"GET", "/status", Access::kReader, "this peer and its links", serve_status},
    AdminRoute{"GET", "/watch", Access::kReader,
               "keys and their changes as server-sent events; ?prefix=P", serve_watch},
};

struct RouteMatch {
  std::optional<AdminRoute> route;
  std::string_view rest;  // The last part of the path that the route's pattern leaves open.
  std::string allowed;    // Without a route: the methods that the path takes.
};

RouteMatch find_route(const AdminContext& context, std::string_view method, std::string_view path) {
  RouteMatch match;
  for (const AdminRoute& route : all_routes(context)) {
    const auto parts = slack::match_path(route.path, path);
    if (!parts) continue;
    if (route.method == method) return {route, parts->empty() ? "" : parts->back(), {}};
    match.allowed += (match.allowed.empty() ? "" : ", ") + std::string(route.method);
  }
  return match;
}

std::string roles_with(Access access) {
  std::string roles;
  for (const AdminRole role : {AdminRole::kReader, AdminRole::kResponder, AdminRole::kAlerts}) {
    if (permits(access, role)) roles.append(to_string(role)).append(" or ");
  }
  return roles + "operator";
}

// nullopt where it cannot be read. Empty text is null.
std::optional<nlohmann::json> read_body(std::string_view text) {
  if (text.empty()) return nlohmann::json();
  auto body = slack::parse_json(text);
  if (body && !body->is_object()) return std::nullopt;
  return body;
}

void serve_caller(AdminContext& context, const HttpRequest& http, const RouteMatch& match,
                  const Identity& identity) {
  const std::optional<AdminRoute>& route = match.route;
  if (!route && match.allowed.empty()) {
    return refuse(context.effects, http, 404,
                  "there is nothing at this address; GET / lists what there is");
  }
  if (!route) {
    return refuse(context.effects, http, 405, "this address takes " + match.allowed + " only");
  }
  const slack::Caller& caller = identity.caller;
  if (!permits(route->access, caller.role)) {
    return refuse(context.effects, http, 403,
                  '"' + caller.name + "\" has the role " + std::string(to_string(caller.role)) +
                      "; this needs the role " + roles_with(route->access));
  }
  if (route->serve == nullptr) return context.serve_feature(caller);
  const std::string_view target = http.target;
  const std::string_view path = target.substr(0, target.find('?'));
  const std::string named = "rest=" + std::string(match.rest);
  const auto rest = slack::Form::parse(named);
  auto query = slack::Form::parse(target.substr(std::min(path.size() + 1, target.size())));
  if (!rest || !query || rest->size() > 1) {
    return refuse(context.effects, http, 400,
                  "the address cannot be read: write each octet that is no letter and no digit "
                  "as %XX");
  }
  auto body = read_body(http.body);
  if (!body) return refuse(context.effects, http, 400, "the body must be one JSON object");
  const AdminRequest request{
      http,  std::string(rest->at("rest")), std::move(*query), std::move(*body), identity.token,
      caller};
  route->serve(context, request);
}

}  // namespace

std::span<const AdminRoute> admin_routes() { return kRoutes; }

bool serve_admin(AdminContext& context, const HttpRequest& http) {
  const std::string_view path = std::string_view(http.target).substr(0, http.target.find('?'));
  const RouteMatch match = find_route(context, http.method, path);
  Identity identity;
  const bool open = match.route && match.route->access == Access::kOpen;
  if (const auto refusal = open ? std::nullopt : identify(context, http, identity)) {
    refuse(context.effects, http, refusal->status, refusal->why);
    return false;
  }
  serve_caller(context, http, match, identity);
  return true;
}

void answer(AdminContext& context, const AdminRequest& request, const nlohmann::json& body,
            int status) {
  // Names may hold anything that a configuration does; what is not UTF-8 is replaced.
  reply(context.effects, request.http, status, slack::exact_json_text(body));
}

void refuse(AdminContext& context, const AdminRequest& request, int status, std::string_view why) {
  refuse(context.effects, request.http, status, why);
}

std::string text_in(const nlohmann::json& body, const char* key) {
  if (!body.is_object() || !body.contains(key) || !body[key].is_string()) return {};
  return body[key].get<std::string>();
}

}  // namespace node
