#include "node/replica/feature_routes.h"

#include <utility>

namespace node {

FeatureRoutes::FeatureRoutes(ReplicaCore& core, const FeatureHosts& hosts, HeldReplies& held)
    : core_(core), hosts_(hosts), held_(held) {
  for (const auto& host : hosts) {
    for (const slack::Route& route : host->manifest().routes) {
      if (route.access == slack::Access::kPublic) continue;
      admin_routes_.push_back({route.method, route.path, route.access, route.description, nullptr});
    }
  }
}

bool FeatureRoutes::serve(const HttpRequest& http, const slack::Caller& caller) {
  const auto path = std::string_view(http.target).substr(0, http.target.find('?'));
  std::string_view allowed;
  for (const auto& host : hosts_) {
    for (const slack::Route& route : host->manifest().routes) {
      const bool is_public = route.access == slack::Access::kPublic;
      if (!slack::match_path(route.path, path) || is_public != (http.listener == Listener::kPublic))
        continue;
      allowed = route.method;
      if (route.method != http.method) continue;
      dispatch(*host, route, http, caller);
      return true;
    }
  }
  if (!allowed.empty()) core_.refuse_method(http, allowed);
  return !allowed.empty();
}

void FeatureRoutes::dispatch(FeatureHost& host, const slack::Route& route, const HttpRequest& http,
                             const slack::Caller& caller) {
  const auto respond = [this, exchange = http.exchange,
                        head = core_.repository.head()](slack::RouteResponse response) {
    held_.send_after(head, {exchange, response.status, response.content_type,
                            std::move(response.body), false, std::move(response.headers)});
  };
  if (const auto unfit = core_.why_unfit(); !unfit.empty()) {
    return respond(slack::error_response(503, unfit));
  }
  const bool only_reads = route.method == "GET" && route.access != slack::Access::kPublic;
  if (core_.read_only() && !only_reads) {
    return respond(slack::error_response(503, "this peer cannot store changes; try another one"));
  }
  const std::string_view target = http.target;
  const std::string_view path = target.substr(0, target.find('?'));
  const auto query = slack::Form::parse(target.substr(std::min(path.size() + 1, target.size())));
  if (!query) return respond(slack::error_response(400, "invalid query: " + query.error().message));
  host.serve(http.uuid,
             {route, *query, bearer_token(http.authorization), http.cookie, http.body,
              slack::match_path(route.path, path).value(), caller, http.idempotency_key},
             respond);
}

}  // namespace node
