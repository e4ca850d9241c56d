#include "node/replica/feature_routes.h"

#include <algorithm>
#include <utility>

#include "node/audit/writer.h"
#include "node/core/body_limit.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

// Whether the response can wait for replication. The handler needs no code for that.
bool can_wait(const slack::Route& route) {
  return route.access == slack::Access::kAlerts ||
         (route.method != "GET" && route.access != slack::Access::kOpen &&
          is_on_admin_listener(route.access));
}

}  // namespace

FeatureRoutes::FeatureRoutes(ReplicaCore& core, const FeatureHosts& hosts, HeldReplies& held)
    : core_(core), held_(held) {
  for (const auto& host : hosts) {
    for (slack::Route& route : host->routes()) {
      auto& table = is_on_admin_listener(route.access) ? admin_routes_ : public_routes_;
      table.push_back(std::move(route));
    }
  }
}

bool FeatureRoutes::serve(const HttpRequest& http, slack::Access access) {
  const auto path = std::string_view(http.target).substr(0, http.target.find('?'));
  std::string_view allowed;
  for (const slack::Route& route : public_routes_) {
    if (route.access != access) continue;
    auto parts = slack::match_path(route.path, path);
    if (!parts) continue;
    allowed = route.method;
    if (route.method != http.method) continue;
    if (http.body.size() > route.body_bytes_max) {
      core_.reply(http, 413,
                  slack::error_response(413, BodyLimit{route.body_bytes_max}.refusal()).body);
    } else {
      dispatch(route, http, *std::move(parts), {}, {});
    }
    return true;
  }
  if (!allowed.empty()) core_.refuse_method(http, allowed);
  return !allowed.empty();
}

slack::Respond FeatureRoutes::responder(ExchangeId exchange,
                                        const std::optional<WriteConcern>& concern) {
  return [this, exchange, concern, head = core_.repository.head()](slack::RouteResponse response) {
    HttpReply reply{exchange,
                    response.status,
                    response.content_type,
                    std::move(response.body),
                    false,
                    std::move(response.headers)};
    auto body =
        concern && reply.status / 100 == 2 ? slack::parse_exact_json(reply.body) : std::nullopt;
    if (!body || !body->is_object()) return held_.send_after(head, std::move(reply));
    // A repeated delivery changes nothing, and waits for the rows of the first.
    held_.hold_for(*concern, core_.repository.head(), std::move(reply), *std::move(body));
  };
}

void FeatureRoutes::dispatch(const slack::Route& route, const HttpRequest& http,
                             std::vector<std::string_view> parts, const slack::Caller& caller,
                             slack::Respond respond) {
  if (!respond) respond = responder(http.exchange);
  if (caller.role != slack::Role::kNobody) core_.note_arrival(http);
  const bool is_for_readers = route.access == slack::Access::kStatusPage;
  if (const auto unavailable = core_.why_unavailable(); !unavailable.empty()) {
    // The reason is for operators.
    return respond(slack::error_response(503, is_for_readers ? "try again later" : unavailable));
  }
  const bool only_reads = route.method == "GET" && route.access != slack::Access::kPublic &&
                          route.access != slack::Access::kAlerts;
  if (core_.read_only() && !only_reads)
    return respond(slack::error_response(503, kReadOnlyRefusal));
  const std::string_view target = http.target;
  const std::string_view path = target.substr(0, target.find('?'));
  // Other sites add all kinds of parameters to their links to the status page.
  const auto query = slack::Form::parse(
      is_for_readers ? "" : target.substr(std::min(path.size() + 1, target.size())));
  if (!query) return respond(slack::error_response(400, "invalid query: " + query.error().message));
  slack::QueryNames parameters = route.parameters;
  if (can_wait(route)) parameters.names.insert(parameters.names.end(), {"wait", "timeout"});
  if (const auto known = parameters.check(*query); !known)
    return respond(slack::error_response(400, known.error().message));
  if (can_wait(route) && query->has("wait") && core_.peer) {
    const auto concern = parse_write_concern(*query, 1 + core_.peer->holders(0).size());
    if (!concern) return respond(slack::error_response(400, concern.error().message));
    respond = responder(http.exchange, *concern);
  }
  const auto audit = [this, writer = AuditWriter(core_.config.name, http, caller)](
                         const slack::AuditEvent& event) {
    if (!core_.peer) return;  // A read-only replica has stored no change.
    writer.write(event, core_.now.wall, core_.repository, *core_.peer, core_.effects);
  };
  std::vector<std::string_view> headers;
  for (const std::string_view wanted : route.headers) {
    headers.emplace_back();
    if (wanted == "Content-Type") headers.back() = http.content_type;
    for (const auto& [name, value] : http.other_headers) {
      if (slack::equal_ignoring_case(name, wanted)) headers.back() = value;
    }
  }
  route.serve({route,
               *query,
               bearer_token(http.authorization),
               http.cookie,
               http.body,
               std::move(parts),
               caller,
               http.idempotency_key,
               audit,
               http.target,
               std::move(headers),
               {http.uuid.high, http.uuid.low},
               http.host},
              respond);
}

}  // namespace node
