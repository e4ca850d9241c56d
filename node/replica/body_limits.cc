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

BodyLimit route_body_limit(const std::vector<slack::Route>& routes, const HttpRequest& head) {
  const std::string_view path = slack::route_path(head.target);
  for (const slack::Route& route : routes) {
    if (route.method == head.method && slack::match_path(route.path, path)) {
      return {route.body_bytes_max};
    }
  }
  return {BodyLimits::kAnonymousBytesMax, "for an unknown method or path"};
}

}  // namespace

BodyLimits::BodyLimits() : public_routes_{{"GET", "/healthz"}, {"GET", "/readyz"}} {
  admin_routes_ = public_routes_;
  for (const auto table : {admin_routes(), web_routes()}) {
    for (const AdminRoute& route : table) {
      admin_routes_.push_back({route.method, route.path, route.access, {}, route.body_bytes_max});
    }
  }
  for (const auto& feature : slack::make_features()) {
    for (const slack::Route& route : feature->manifest().routes) {
      (route.access == slack::Access::kPublic ? public_routes_ : admin_routes_).push_back(route);
    }
  }
}

BodyLimit BodyLimits::on_public(const HttpRequest& head) const {
  if (slack::is_slack_path(head.target)) return {SIZE_MAX};
  return route_body_limit(public_routes_, head);
}

BodyLimit BodyLimits::on_admin(const HttpRequest& head, const std::vector<AdminToken>& local_tokens,
                               const std::vector<AdminToken>& granted) const {
  const BodyLimit limit = route_body_limit(admin_routes_, head);
  if (slack::route_path(head.target) == slack::kPagerDutyEventsPath)
    return limit;  // Its token is in the body.
  const std::string authorization = sender_authorization(head);
  if (limit.bytes_max > kAnonymousBytesMax && authorization.empty()) {
    return {kAnonymousBytesMax, "for a request without a token"};
  }
  if (limit.bytes_max <= kUnverifiedBytesMax) return limit;
  const AdminToken* token = find_token(head.authorization, local_tokens);
  if (token != nullptr && token->role == AdminRole::kOperator) return limit;
  if (slack::route_path(head.target) == "/apply") {
    token = find_token(authorization, granted);
    if (token != nullptr && token->role == AdminRole::kOperator) return limit;
    return {kUnverifiedBytesMax, "for any token but an operator's"};
  }
  if (!slack::is_delivery_path(head.target)) {
    return {kUnverifiedBytesMax, "for any token but this peer's operator.token"};
  }
  token = find_token(authorization, granted);
  if (token != nullptr && permits(slack::Access::kAlerts, token->role)) return limit;
  return {kUnverifiedBytesMax, "for a token that may not deliver alerts"};
}

}  // namespace node
