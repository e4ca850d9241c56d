#include "node/replica/body_limits.h"

#include <cstdint>
#include <string_view>

#include "node/admin/api.h"
#include "node/core/sender_token.h"
#include "node/web/routes.h"
#include "slack/features.h"
#include "slack/workspace/inbound/http.h"

namespace node {
namespace {

const slack::Route* route_of(const std::vector<slack::Route>& routes, const HttpRequest& head) {
  const std::string_view path = slack::route_path(head.target);
  for (const slack::Route& route : routes) {
    if (route.method == head.method && slack::match_path(route.path, path)) return &route;
  }
  return nullptr;
}

BodyLimit body_limit_of(const slack::Route* route) {
  if (route == nullptr) return {BodyLimits::kAnonymousBytesMax, "for an unknown method or path"};
  return {route->body_bytes_max};
}

}  // namespace

BodyLimits::BodyLimits() : public_routes_{{"GET", "/healthz"}, {"GET", "/readyz"}} {
  admin_routes_ = public_routes_;
  for (const auto table : {admin_routes(), web_routes()})
    admin_routes_.insert(admin_routes_.end(), table.begin(), table.end());
  for (const auto& feature : slack::make_features()) {
    for (slack::Route& route : feature->routes()) {
      route.serve = {};  // It would outlive its feature.
      if (route.access == slack::Access::kPublic) public_routes_.push_back(route);
      if (is_on_admin_listener(route.access)) admin_routes_.push_back(route);
    }
  }
}

std::string_view BodyLimits::pattern_of(const HttpRequest& head) const {
  if (head.listener == Listener::kStatus) return "/*";
  const slack::Route* route =
      route_of(head.listener == Listener::kAdmin ? admin_routes_ : public_routes_, head);
  return route == nullptr ? slack::route_path(head.target) : route->path;
}

BodyLimit BodyLimits::on_public(const HttpRequest& head) const {
  if (slack::is_slack_path(head.target)) return {SIZE_MAX};
  return body_limit_of(route_of(public_routes_, head));
}

BodyLimit BodyLimits::on_admin(const HttpRequest& head, const std::vector<AdminToken>& local_tokens,
                               const std::vector<AdminToken>& granted) const {
  const slack::Route* route = route_of(admin_routes_, head);
  const BodyLimit limit = body_limit_of(route);
  if (slack::route_path(head.target) == slack::kPagerDutyEventsPath)
    return limit;  // Its token is in the body.
  const std::string authorization = sender_authorization(head);
  if (limit.bytes_max > kAnonymousBytesMax && authorization.empty()) {
    return {kAnonymousBytesMax, "for a request without a token"};
  }
  if (limit.bytes_max <= kUnverifiedBytesMax) return limit;
  for (const auto* tokens : {&local_tokens, &granted}) {
    const AdminToken* token = find_token(authorization, *tokens);
    if (token != nullptr && route != nullptr && permits(route->access, token->role)) return limit;
  }
  return {kUnverifiedBytesMax, "for a token that may not use this route"};
}

}  // namespace node
