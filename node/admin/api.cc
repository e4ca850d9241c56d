#include "node/admin/api.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "node/admin/apply.h"
#include "node/admin/apply_plan.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/config.h"
#include "node/admin/config_watch.h"
#include "node/admin/forget.h"
#include "node/admin/grants.h"
#include "node/admin/import.h"
#include "node/admin/incident_events.h"
#include "node/admin/peers.h"
#include "node/core/body_limit.h"
#include "node/state/metrics.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/json_writer.h"
#include "slack/runtime/feature/route.h"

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

std::array<std::span<const AdminRoute>, 2> route_tables(const AdminContext& context) {
  return {admin_routes(), context.more_routes};
}

void serve_routes(AdminContext& context, const AdminRequest& request) {
  nlohmann::json routes = nlohmann::json::array();
  for (const auto table : route_tables(context)) {
    for (const AdminRoute& route : table) {
      routes.push_back({{"method", route.method},
                        {"path", route.path},
                        {"role", to_string(route.access)},
                        {"what", route.what},
                        {"body_bytes_max", route.body_bytes_max}});
    }
  }
  answer(context, request, {{"routes", std::move(routes)}});
}

// The largest value takes 96 KiB if every character is escaped. The rest is for indentation.
constexpr std::size_t kConfigBodyBytesMax = 256 << 10;

constexpr std::array kRoutes{
    AdminRoute{"GET", "/", Access::kReader, "List the routes", serve_routes},
    AdminRoute{"GET", "/admins", Access::kReader, "List the granted tokens", serve_admins},
    AdminRoute{"POST", "/admins/grant", Access::kOperator,
               "Grant a token on all peers: {name, role, hash}; ?wait=local|N|all&timeout=2s",
               serve_grant},
    AdminRoute{"POST", "/admins/revoke", Access::kOperator,
               "Revoke a token permanently: {name}; ?wait=local|N|all&timeout=2s", serve_revoke},
    AdminRoute{"POST", "/apply", Access::kOperator,
               "Apply a file of models and settings; ?dry_run=true&prune=true&wait=local|N|all",
               serve_apply, kApplyFileBytesMax, BodyFormat::kRaw},
    AdminRoute{"GET", "/audit", Access::kOperator,
               "Read the audit log, newest first; ?since=T&actor=A&action=A&limit=N&after=NEXT",
               serve_audit},
    AdminRoute{"GET", "/config", Access::kReader,
               "List keys and their values; ?prefix=P&after=NEXT", serve_config_list},
    AdminRoute{"GET", "/config/", Access::kReader, "Read a key's value and version",
               serve_config_get},
    AdminRoute{"PUT", "/config/", Access::kOperator, "Set a key: {value, if_version}",
               serve_config_put, kConfigBodyBytesMax},
    AdminRoute{"DELETE", "/config/", Access::kOperator,
               "Delete a key; ?if_version=V&wait=local|N|all&timeout=2s", serve_config_delete},
    AdminRoute{"GET", "/events", Access::kOperator,
               "Stream incident events; ?type=T&incident=T1/C1&since=S&follow=false", serve_events},
    AdminRoute{"POST", "/forget", Access::kOperator,
               "Purge data from all peers: {before: seconds} or {channel: \"T1/C1\"}; "
               "?wait=local|N|all&timeout=2s",
               serve_forget},
    AdminRoute{"POST", "/import", Access::kOperator,
               "Merge the lines of an export: {\"lines\": [...]}; ?wait=local|N|all&timeout=2s",
               serve_import, kImportBodyBytesMax, BodyFormat::kRaw},
    AdminRoute{"GET", "/metrics", Access::kReader, "Read the Prometheus metrics", serve_metrics},
    AdminRoute{"GET", "/peers", Access::kReader, "List the cluster's members", serve_peers},
    AdminRoute{"GET", "/peers/", Access::kReader, "List the signed roster entries for a peer's key",
               serve_peer_entries},
    AdminRoute{"POST", "/peers/entries", Access::kOperator, "Submit a signed roster entry: {entry}",
               serve_peers_entry},
    AdminRoute{"POST", "/peers/invite", Access::kOperator,
               "Register a signed invitation and return the joining details: {permit}",
               serve_peers_invite},
    AdminRoute{"POST", "/peers/remove", Access::kOperator,
               "Remove a peer once this one has all its data: {entry}; ?timeout=10s",
               serve_peers_remove},
    AdminRoute{"POST", "/peers/withdraw", Access::kOperator, "Withdraw an invitation: {withdrawal}",
               serve_peers_withdraw},
    AdminRoute{"GET", "/status", Access::kReader, "Show the state of this peer and its links",
               serve_status},
    AdminRoute{"GET", "/watch", Access::kReader, "Stream keys and their changes; ?prefix=P",
               serve_watch},
};

struct RouteMatch {
  const AdminRoute* route = nullptr;
  std::vector<std::string_view> parts;  // The result of slack::match_path().
  std::string allowed;                  // If no route matches: the methods that the path accepts.
};

RouteMatch find_route(const AdminContext& context, std::string_view method, std::string_view path) {
  RouteMatch match;
  for (const auto table : route_tables(context)) {
    for (const AdminRoute& route : table) {
      auto parts = slack::match_path(route.path, path);
      if (!parts) continue;
      if (route.method == method) return {&route, *std::move(parts), {}};
      match.allowed.append(match.allowed.empty() ? "" : ", ").append(route.method);
    }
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

// Returns nothing if the body is invalid.
std::optional<nlohmann::json> read_body(const AdminRoute& route, std::string_view text) {
  if (text.empty() || route.body_format == BodyFormat::kRaw) return nlohmann::json();
  auto body = slack::parse_exact_json(text);
  if (body && !body->is_object()) return std::nullopt;
  return body;
}

void serve_caller(AdminContext& context, const HttpRequest& http, RouteMatch match,
                  const Identity& identity) {
  const AdminRoute* route = match.route;
  if (route == nullptr && match.allowed.empty()) {
    return refuse(context.effects, http, 404, "unknown path; GET / lists the routes");
  }
  if (route == nullptr) {
    return refuse(context.effects, http, 405, "this path accepts " + match.allowed + " only");
  }
  const slack::Caller& caller = identity.caller;
  if (!permits(route->access, caller.role) && caller.role == AdminRole::kAlerts &&
      http.method == "GET" && route->path == "/api/v1/alerts/{}") {
    return refuse(
        context.effects, http, 403,
        "send alerts with POST; a sender's token has the role alerts, which cannot read them");
  }
  if (!permits(route->access, caller.role)) {
    return refuse(context.effects, http, 403,
                  '"' + caller.name + "\" has the role " + std::string(to_string(caller.role)) +
                      "; this needs the role " + roles_with(route->access));
  }
  // The HTTP listener refuses such a body before reading it. Other callers of the replica do not.
  if (http.body.size() > route->body_bytes_max) {
    return refuse(context.effects, http, 413, BodyLimit{route->body_bytes_max}.refusal());
  }
  if (route->serve == nullptr)
    return context.serve_feature(*route, http, std::move(match.parts), caller);
  const std::string_view target = http.target;
  const std::string_view path = target.substr(0, target.find('?'));
  const std::string named = "rest=" + std::string(match.parts.empty() ? "" : match.parts.back());
  const auto rest = slack::Form::parse(named);
  auto query = slack::Form::parse(target.substr(std::min(path.size() + 1, target.size())));
  if (!rest || !query || rest->size() > 1) {
    return refuse(context.effects, http, 400,
                  "the URL is malformed; encode special characters as %XX");
  }
  auto body = read_body(*route, http.body);
  if (!body) {
    return refuse(
        context.effects, http, 400,
        "the body " + slack::json_limit_exceeded(http.body).value_or("must be one JSON object"));
  }
  const AdminRequest request{
      http,  std::string(rest->at("rest")), std::move(*query), std::move(*body), identity.token,
      caller};
  route->serve(context, request);
}

}  // namespace

std::span<const AdminRoute> admin_routes() { return kRoutes; }

bool serve_admin(AdminContext& context, const HttpRequest& http) {
  const std::string_view path = slack::route_path(http.target);
  RouteMatch match = find_route(context, http.method, path);
  Identity identity;
  const bool open = match.route != nullptr && match.route->access == Access::kOpen;
  if (const auto refusal = open ? std::nullopt : identify(context, http, identity)) {
    refuse(context.effects, http, refusal->status, refusal->why);
    // Amazon SNS sends its password only after this challenge.
    if (refusal->status == 401 && slack::is_delivery_path(path)) {
      context.effects.replies.back().headers.emplace_back("WWW-Authenticate",
                                                          R"(Basic realm="Muster")");
    }
    return false;
  }
  serve_caller(context, http, std::move(match), identity);
  return true;
}

void answer(AdminContext& context, const AdminRequest& request, const nlohmann::json& body,
            int status) {
  // Names come from the configuration and may be invalid UTF-8, which is replaced.
  reply(context.effects, request.http, status, slack::exact_json_text(body));
}

void refuse(AdminContext& context, const AdminRequest& request, int status, std::string_view why) {
  refuse(context.effects, request.http, status, why);
}

HttpReply get_route(AdminContext& context, const AdminRequest& request, const std::string& target) {
  HttpRequest http = request.http;
  http.exchange = {UINT64_MAX};  // No client has it.
  http.target = target;
  serve_caller(context, http, find_route(context, "GET", slack::route_path(http.target)),
               {request.token, request.caller});
  auto& replies = context.effects.replies;
  if (replies.empty() || replies.back().exchange != http.exchange)
    return {http.exchange, 0, kJson, "", false};
  HttpReply last = std::move(replies.back());
  replies.pop_back();
  return last;
}

std::string_view why_unwritable(const AdminContext& context) {
  return context.peer == nullptr ? kReadOnlyRefusal : context.unavailable;
}

std::string text_in(const nlohmann::json& body, const char* key) {
  if (!body.is_object() || !body.contains(key) || !body[key].is_string()) return {};
  return body[key].get<std::string>();
}

}  // namespace node
