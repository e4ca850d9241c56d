// The admin API: the JSON routes on a peer's admin listener. See docs/reference/http-api.md.
//
// admin_routes() is the route table. A request's token, path, method, role, body size and syntax
// are checked before its handler runs. A handler puts its reply into AdminContext::effects, defers
// it or opens a stream. Errors are {"error": "the cause; what to do"}.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/core/admin_token.h"
#include "node/core/effects.h"
#include "node/core/replica_config.h"
#include "node/state/status.h"
#include "node/state/write_concern.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/caller.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace node {

class AdminStreams;
class PendingRemoval;
struct AdminContext;
struct AdminRequest;
struct ClusterHealth;
struct Preview;

// Like slack::LongWork.
using AdminWork = std::function<bool(AdminContext&, slack::Budget&)>;

// Whether this peer can reach Slack.
struct SlackState {
  bool unreachable = false;
  std::vector<std::string_view> waiting{};  // The kinds of work that wait until Slack is reachable.
};

// The parts of the Replica that a handler may use. Valid until the handler returns.
struct AdminContext {
  const crdt::Now& now;
  const ReplicaConfig& config;
  crdt::Repository& repository;
  gossip::Peer* peer;  // Null while this peer is read-only.
  Effects& effects;
  std::function<Status()> status;
  std::optional<crdt::WallTime> slack_now;  // Slack's time, if a recent request showed it.
  // Why this peer accepts no changes (it is joining, leaving or catching up), or empty.
  std::string_view unavailable;
  bool has_old_copy;  // See crdt/repository/catch_up_stage.h.
  // Stores and pushes a change, and returns its log row. For a duplicate, returns the last row.
  std::function<crdt::Result<std::uint64_t>(crdt::Change)> apply;
  // Replies with `body` once log row `seq` meets `concern`, or the concern times out. Adds the
  // member "wait", which lists the peers that have the row.
  std::function<void(const AdminRequest&, std::uint64_t seq, const WriteConcern& concern,
                     nlohmann::json body)>
      answer_when_replicated;
  // The routes beyond admin_routes(). A request for a feature's is passed to serve_feature.
  std::span<const slack::Route> feature_routes;
  std::span<const slack::Route> web_routes;
  std::function<void(const slack::Route&, const HttpRequest&, std::vector<std::string_view> parts,
                     const slack::Caller&, slack::Respond)>
      serve_feature;
  AdminStreams& streams;
  PendingRemoval& removal;
  // See slack::FeatureContext::queue_long().
  std::function<bool(const slack::LongKind&, AdminWork)> queue_long;
  slack::DocumentReader& documents;  // Those of `repository`.
  // Sends the reply once the linked peers have row `seq`, or after ReplicaConfig::reply_hold_max.
  std::function<void(std::uint64_t seq, HttpReply)> hold_reply;
  std::function<std::string()> draw_secret;
  std::function<slack::ClusterView()> cluster;
  std::function<SlackState()> slack_state;  // May send a probe, whose result a later call returns.
  std::shared_ptr<Preview> preview;         // Set if the request is served again. See previews.h.
  std::function<ClusterHealth()> cluster_health{};
};

struct AdminRequest {
  const HttpRequest& http;
  std::string rest;  // The decoded rest of the path, if the route's path ends with '/'.
  const slack::Form& query;
  // An object from slack::parse_exact_json(). Null if the body is empty or BodyFormat::kRaw.
  nlohmann::json body;
  const AdminToken& token;  // Has no role unless the caller sent a bearer token.
  const slack::Caller& caller;
};

using AdminHandler = void (*)(AdminContext& context, const AdminRequest& request);

enum class BodyFormat { kJsonObject, kRaw };  // With kRaw, the handler parses the body.

// Makes the handler of a row in admin_routes() or web_routes(). Only serve_admin() may call it.
[[nodiscard]] slack::RouteHandler on_node(AdminHandler serve,
                                          BodyFormat format = BodyFormat::kJsonObject);

[[nodiscard]] std::span<const slack::Route> admin_routes();

// Always replies. Returns false if the request was refused for lack of valid credentials.
[[nodiscard]] bool serve_admin(AdminContext& context, const HttpRequest& http);

// --- For handlers ---

void answer(AdminContext& context, const AdminRequest& request, const nlohmann::json& body,
            int status = 200);
void refuse(AdminContext& context, const AdminRequest& request, int status, std::string_view why);

// A request that this peer makes to itself.
struct RouteCall {
  std::string target;
  std::string_view method = "GET";
  std::string body{};
  std::string idempotency_key{};
};

// Passes the response that `caller` would get to `respond`, now or later. It does not wait for
// replication. REQUIRES a feature's route, or one that answers at once.
void call_route(AdminContext& context, const slack::Caller& caller, const RouteCall& call,
                const slack::Respond& respond);

inline constexpr std::string_view kReadOnlyRefusal =
    "this peer is read-only because its disk is full or failing; try another peer";

// Returns why this peer accepts no changes now, or "" if it does.
[[nodiscard]] std::string_view why_unwritable(const AdminContext& context);

// Returns the string member `key`, or "" if there is none.
[[nodiscard]] std::string text_in(const nlohmann::json& body, const char* key);

}  // namespace node
