#include "node/admin/api.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "node/admin/apply.h"
#include "node/admin/apply_plan.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/cluster_secret.h"
#include "node/admin/config.h"
#include "node/admin/config_watch.h"
#include "node/admin/forget.h"
#include "node/admin/grants.h"
#include "node/admin/import.h"
#include "node/admin/incident_events.h"
#include "node/admin/operator_keys.h"
#include "node/admin/peers.h"
#include "node/admin/rehearsal.h"
#include "node/admin/shared_settings.h"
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

std::array<std::span<const slack::Route>, 3> route_tables(const AdminContext& context) {
  return {admin_routes(), context.feature_routes, context.web_routes};
}

void serve_routes(AdminContext& context, const AdminRequest& request) {
  nlohmann::json routes = nlohmann::json::array();
  for (const auto table : route_tables(context)) {
    for (const slack::Route& route : table) {
      routes.push_back({{"method", route.method},
                        {"path", route.path},
                        {"role", to_string(route.access)},
                        {"what", route.description},
                        {"body_bytes_max", route.body_bytes_max}});
    }
  }
  answer(context, request, {{"routes", std::move(routes)}});
}

// The largest value takes 96 KiB if every character is escaped. The rest is for indentation.
constexpr std::size_t kConfigBodyBytesMax = 256 << 10;

struct RouteMatch {
  const slack::Route* route = nullptr;
  std::vector<std::string_view> parts;  // The result of slack::match_path().
  std::string allowed;                  // If no route matches: the methods that the path accepts.
  bool is_of_feature = false;
};

RouteMatch find_route(const AdminContext& context, std::string_view method, std::string_view path) {
  RouteMatch match;
  for (const auto table : route_tables(context)) {
    for (const slack::Route& route : table) {
      auto parts = slack::match_path(route.path, path);
      if (!parts) continue;
      if (route.method == method)
        return {&route, *std::move(parts), {}, table.data() == context.feature_routes.data()};
      match.allowed.append(match.allowed.empty() ? "" : ", ").append(route.method);
    }
  }
  return match;
}

std::string roles_with(Access access) {
  std::string roles;
  for (const AdminRole role : slack::kGrantedRoles) {
    if (permits(access, role)) roles.append(roles.empty() ? "" : " or ").append(to_string(role));
  }
  return roles;
}

// What the handlers from on_node() are called with.
struct NodeRouteRequest : slack::RouteRequest {
  AdminContext& context;
  const HttpRequest& http;
  const AdminToken& token;
};

// Returns nothing if the body is invalid.
std::optional<nlohmann::json> read_body(BodyFormat format, std::string_view text) {
  if (text.empty() || format == BodyFormat::kRaw) return nlohmann::json();
  auto body = slack::parse_exact_json(text);
  if (body && !body->is_object()) return std::nullopt;
  return body;
}

void serve_caller(AdminContext& context, const HttpRequest& http, RouteMatch match,
                  const Identity& identity, const slack::Respond& from_feature = {}) {
  const slack::Route* route = match.route;
  if (route == nullptr && slack::route_path(http.target).ends_with(slack::kAlertmanagerApiPath)) {
    return refuse(context.effects, http, 404,
                  "this is Alertmanager's own API; let Prometheus or vmalert send to an "
                  "Alertmanager, and point its webhook at /api/v1/alerts/alertmanager");
  }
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
        "send alerts with POST; a monitor's token has the role alerts, which cannot read them");
  }
  if (caller.is_from_page &&
      (needs_full_sign_in(route->access) || !permits(route->access, caller.role)))
    return refuse(context.effects, http, 403, slack::kPageSessionRefusal);
  if (!permits(route->access, caller.role)) {
    return refuse(context.effects, http, 403,
                  '"' + caller.name + "\" has the role " + std::string(to_string(caller.role)) +
                      "; this needs the role " + roles_with(route->access));
  }
  // The HTTP listener refuses such a body before reading it. Other callers of the replica do not.
  if (http.body.size() > route->body_bytes_max) {
    return refuse(context.effects, http, 413, BodyLimit{route->body_bytes_max}.refusal());
  }
  if (match.is_of_feature)
    return context.serve_feature(*route, http, std::move(match.parts), caller, from_feature);
  const std::string_view target = http.target;
  const std::string_view path = target.substr(0, target.find('?'));
  const std::string named = "rest=" + std::string(match.parts.empty() ? "" : match.parts.back());
  const auto rest = slack::Form::parse(named);
  const auto query = slack::Form::parse(target.substr(std::min(path.size() + 1, target.size())));
  if (!rest || !query || rest->size() > 1) {
    return refuse(context.effects, http, 400,
                  "the URL is malformed; encode special characters as %XX");
  }
  if (const auto known = route->parameters.check(*query); !known)
    return refuse(context.effects, http, 400, known.error().message);
  route->serve(NodeRouteRequest{{*route, *query, {}, {}, http.body, {rest->at("rest")}, caller},
                                context,
                                http,
                                identity.token},
               {});
}

}  // namespace

slack::RouteHandler on_node(AdminHandler serve, BodyFormat format) {
  return [serve, format](const slack::RouteRequest& request, const slack::Respond&) {
    const auto& call = static_cast<const NodeRouteRequest&>(request);
    auto body = read_body(format, call.body);
    if (!body) {
      return refuse(
          call.context.effects, call.http, 400,
          "the body " + slack::json_limit_exceeded(call.body).value_or("must be one JSON object"));
    }
    serve(call.context, {call.http, std::string(call.parts.at(0)), call.query, *std::move(body),
                         call.token, call.caller});
  };
}

// The commands of release 0.6.0 send "assume_upgraded", which only its peers read.
slack::QueryNames rotation_parameters() {
  return slack::QueryNames({"wait", "timeout", "assume_upgraded"});
}

slack::Route rehearsal_copy_route() {
  return {"POST",
          "/rehearsal-copy",
          Access::kOperator,
          "Read what a rehearsal needs, with an optional file on top; ?prune=true",
          on_node(serve_rehearsal_copy, BodyFormat::kRaw),
          slack::QueryNames({"prune"}),
          kApplyFileBytesMax};
}

std::span<const slack::Route> admin_routes() {
  static const std::vector<slack::Route> kRoutes = with_settings_routes({
      {"GET", "/", Access::kReader, "List the routes", on_node(serve_routes)},
      {"GET", "/admins", Access::kReader, "List the granted tokens", on_node(serve_admins)},
      {"POST", "/admins/grant", Access::kOperator,
       "Grant a token on all peers: {name, role, hash}; ?wait=local|N|all&timeout=2s",
       on_node(serve_grant), slack::QueryNames({"wait", "timeout"})},
      {"POST", "/admins/revoke", Access::kOperator,
       "Revoke a token permanently: {name}; ?wait=local|N|all&timeout=2s", on_node(serve_revoke),
       slack::QueryNames({"wait", "timeout"})},
      {"POST", "/apply", Access::kOperator,
       "Apply a file of models and settings; ?dry_run=true&prune=true&wait=local|N|all",
       on_node(serve_apply, BodyFormat::kRaw),
       slack::QueryNames({"dry_run", "prune", "strict", "user", "file", "message", "if_version",
                          "wait", "timeout"}),
       kApplyFileBytesMax},
      {"GET", "/audit", Access::kOperator,
       "Read the audit log, newest first; ?since=T&actor=A&action=A&limit=N&after=NEXT",
       on_node(serve_audit), slack::QueryNames({"since", "actor", "action", "limit", "after"})},
      {"GET", "/config", Access::kReader, "List keys and their values; ?prefix=P&after=NEXT",
       on_node(serve_config_list), slack::QueryNames({"prefix", "after"})},
      {"GET", "/config/", Access::kReader, "Read a key's value and version",
       on_node(serve_config_get)},
      {"PUT", "/config/", Access::kOperator, "Set a key: {value, if_version}",
       on_node(serve_config_put), slack::QueryNames({"if_version", "confirm", "wait", "timeout"}),
       kConfigBodyBytesMax},
      {"DELETE", "/config/", Access::kOperator,
       "Delete a key; ?if_version=V&wait=local|N|all&timeout=2s", on_node(serve_config_delete),
       slack::QueryNames({"if_version", "confirm", "wait", "timeout"})},
      {"GET", "/events", Access::kOperator,
       "Stream incident events; ?type=T&incident=T1/C1&since=S&follow=false", on_node(serve_events),
       slack::QueryNames({"type", "incident", "since", "follow"})},
      {"POST", "/forget", Access::kOperator,
       "Purge data from all peers: {before: seconds} or {channel: \"T1/C1\"}; "
       "?wait=local|N|all&timeout=2s",
       on_node(serve_forget), slack::QueryNames({"wait", "timeout"})},
      {"POST", "/import", Access::kOperator,
       "Merge the lines of an export: {\"lines\": [...]}; ?wait=local|N|all&timeout=2s",
       on_node(serve_import, BodyFormat::kRaw), slack::QueryNames({"wait", "timeout"}),
       kImportBodyBytesMax},
      {"POST", "/keys/cluster-secret", Access::kOperator,
       "Rotate the cluster secret; ?wait=local|N|all&timeout=2s",
       on_node(serve_rotate_cluster_secret), rotation_parameters()},
      {"GET", "/keys/operator", Access::kOperator, "List the records that a rotation must keep",
       on_node(serve_operator_records), rotation_parameters()},
      {"POST", "/keys/operator", Access::kOperator, "Replace the operator keys: {rotations}",
       on_node(serve_operator_rotation), rotation_parameters(), kRotationBodyBytesMax},
      {"GET", "/metrics", Access::kReader, "Read the Prometheus metrics", on_node(serve_metrics)},
      {"GET", "/peers", Access::kReader, "List the cluster's members", on_node(serve_peers),
       slack::QueryNames({"health"})},
      {"GET", "/peers/", Access::kReader, "List the signed roster entries for a peer's key",
       on_node(serve_peer_entries)},
      {"POST", "/peers/entries", Access::kOperator, "Submit a signed roster entry: {entry}",
       on_node(serve_peers_entry)},
      {"POST", "/peers/invite", Access::kOperator,
       "Register a signed invitation and return the joining details: {permit}",
       on_node(serve_peers_invite)},
      {"POST", "/peers/remove", Access::kOperator,
       "Remove a peer once this one has all its data: {entry}; ?timeout=10s",
       on_node(serve_peers_remove), slack::QueryNames({"timeout"})},
      {"POST", "/peers/withdraw", Access::kOperator, "Withdraw an invitation: {withdrawal}",
       on_node(serve_peers_withdraw)},
      rehearsal_copy_route(),
      {"GET", "/status", Access::kReader, "Show the state of this peer and its links",
       on_node(serve_status)},
      {"GET", "/watch", Access::kReader, "Stream keys and their changes; ?prefix=P",
       on_node(serve_watch), slack::QueryNames({"prefix"})},
  });
  return kRoutes;
}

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

void call_route(AdminContext& context, const slack::Caller& caller, const RouteCall& call,
                const slack::Respond& respond) {
  HttpRequest http;
  http.exchange = {UINT64_MAX};  // No client has it.
  http.method = call.method;
  http.target = call.target;
  http.body = call.body;
  http.idempotency_key = call.idempotency_key;
  serve_caller(context, http, find_route(context, http.method, slack::route_path(http.target)),
               {{}, caller}, respond);
  auto& replies = context.effects.replies;
  if (replies.empty() || replies.back().exchange != http.exchange) return;
  HttpReply last = std::move(replies.back());
  replies.pop_back();
  respond({last.status, last.content_type, std::move(last.body)});
}

std::string_view why_unwritable(const AdminContext& context) {
  return context.peer == nullptr ? kReadOnlyRefusal : context.unavailable;
}

std::string text_in(const nlohmann::json& body, const char* key) {
  if (!body.is_object() || !body.contains(key) || !body[key].is_string()) return {};
  return body[key].get<std::string>();
}

}  // namespace node
