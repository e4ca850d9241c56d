// HTTP routes. Each is one row of a table, with its handler.
#pragma once

#include <concepts>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/request_id.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/caller.h"

namespace slack {

inline constexpr std::string_view kApiPrefix = "/api/v1/";
inline constexpr std::string_view kPagerDutyEventsPath = "/v2/enqueue";
// Prometheus and vmalert post to this path of Alertmanager. Muster only explains its refusal.
inline constexpr std::string_view kAlertmanagerApiPath = "/api/v2/alerts";
// A sender of alerts can put its token into the query under one of these names.
inline constexpr std::string_view kTokenParameters[] = {"token", "apiKey", "auth_token"};

// Whether the path is for senders of alerts. Peers report every such request that they refuse.
[[nodiscard]] inline bool is_delivery_path(std::string_view target) {
  if (!target.starts_with("/api/v1/alerts"))
    return target.starts_with("/v2/") || target.starts_with(kAlertmanagerApiPath);
  const std::string_view path = target.substr(0, target.find('?'));
  return !path.ends_with("/commands") || path == "/api/v1/alerts/commands";
}

// Returns the target without its query. A sender's path also loses a trailing slash.
[[nodiscard]] inline std::string_view route_path(std::string_view target) {
  std::string_view path = target.substr(0, target.find('?'));
  if (is_delivery_path(path) && path.ends_with('/')) path.remove_suffix(1);
  return path;
}

// If the path matches, returns the parts that the pattern leaves open. They are not decoded.
//
//   "/a/{}/b"  takes any non-empty segment in place of "{}"
//   "/a/"      takes any longer path
//   "/a/*"     does the same, and also takes "/a/"
[[nodiscard]] std::optional<std::vector<std::string_view>> match_path(std::string_view pattern,
                                                                      std::string_view path);

// Decodes a part that match_path() has returned. Returns nothing for an invalid escape.
[[nodiscard]] std::optional<std::string> decode_path_part(std::string_view part);

// The body limit of a route that takes no body, or only a few short fields.
inline constexpr std::size_t kSmallBodyBytesMax = 8 << 10;

struct Route;

// An administrative change, for the audit log (docs/guides/monitor.md). Entries are never
// removed, so no field may hold a secret or content that can be purged.
struct AuditEvent {
  std::string_view action;  // A static string, listed in node/audit/query.cc.
  std::string target;
  std::vector<std::pair<std::string, std::string>> details{};  // Empty values are left out.
  std::string slack_user{};  // The caller, if the feature has authenticated it.
};

// Records a change in the name of a request's caller. Call it right after storing the change, so
// that both are in one transaction.
using Audit = std::function<void(const AuditEvent&)>;

// Valid only until the handler returns.
struct RouteRequest {
  const Route& route;
  const Form& query;
  std::string_view bearer_token;
  std::string_view cookies;
  std::string_view body;
  std::vector<std::string_view> parts{};  // The result of match_path().
  Caller caller{};                        // Has no role on a public route.
  std::string_view idempotency_key{};
  Audit audit{};                            // A copy may be called later.
  std::string_view target{};                // The path and the query, as sent.
  std::vector<std::string_view> headers{};  // The value, or "", for each of route.headers.
  crdt::RequestId trace{};                  // Marks its log lines.
  std::string_view host{};                  // As the client has named it. Not authenticated.
};

inline constexpr std::size_t kIdempotencyKeyBytesMax = 255;

// The first half depends only on the caller and the Idempotency-Key. REQUIRES such a key.
[[nodiscard]] crdt::RequestId keyed_request_id(const RouteRequest& request);

struct RouteResponse {
  int status = 200;
  std::string_view content_type;  // A static string.
  std::string body{};
  std::vector<std::pair<std::string, std::string>> headers{};
};

using Respond = std::function<void(RouteResponse)>;

// A function of `Args` that returns the response. To answer later, it takes a Respond as its last
// argument instead, and calls that exactly once.
template <class... Args>
struct HandlerOf : std::function<void(Args..., const Respond&)> {
  using Base = std::function<void(Args..., const Respond&)>;

  HandlerOf() = default;
  template <std::invocable<Args..., const Respond&> Later>
  HandlerOf(Later serve) : Base(std::move(serve)) {}
  template <std::invocable<Args...> Now>
  HandlerOf(Now serve)
      : Base([serve](Args... args, const Respond& respond) {
          respond(std::invoke(serve, args...));
        }) {}
};

using RouteHandler = HandlerOf<const RouteRequest&>;

// The names that a route reads from its query. Any other gets 400, so that a mistyped condition or
// flag is not silently ignored.
struct QueryNames {
  QueryNames(std::initializer_list<std::string_view> known = {}) : names(known) {}
  [[nodiscard]] crdt::Result<void> check(const Form& query) const;

  std::vector<std::string_view> names;
  bool takes_others = false;
};

// For an address to which other software adds parameters: a monitor's route, a link or a callback.
[[nodiscard]] inline QueryNames any_parameters(std::initializer_list<std::string_view> read = {}) {
  QueryNames all(read);
  all.takes_others = true;
  return all;
}

// The router checks the caller's role, the body's size and the parameters, and then calls `serve`.
// All views must refer to static data.
struct Route {
  std::string_view method;
  std::string_view path;  // A pattern for match_path().
  Access access = Access::kOperator;
  std::string_view description{};  // Shown in the admin API's index.
  RouteHandler serve{};
  QueryNames parameters{};
  // A longer body gets 413. Parsed JSON can take 40 times as much.
  std::size_t body_bytes_max = kSmallBodyBytesMax;
  std::span<const std::string_view> headers{};  // Non-standard ones, or If-None-Match.
};

[[nodiscard]] RouteResponse json_response(const nlohmann::json& body, int status = 200);
// The body is {"error": message}.
[[nodiscard]] RouteResponse error_response(int status, std::string_view message);

}  // namespace slack
