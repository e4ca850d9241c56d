#include "node/replica/request_summary.h"

#include "node/core/request_line.h"
#include "node/core/sender_token.h"
#include "node/replica/body_limits.h"

namespace node {
namespace {

// Only the admin listener checks credentials before a handler runs. The content type tells Slack's
// events from its commands.
crdt::RequestId hash_of_source(const HttpRequest& request) {
  static const BodyLimits kKnownRoutes;
  const std::string_view route = kKnownRoutes.pattern_of(request);
  if (request.listener != Listener::kAdmin)
    return crdt::request_id_of({request.method, route, request.content_type});
  return crdt::request_id_of(
      {request.method, route, sender_authorization(request), request.cookie});
}

}  // namespace

RequestSummary summarize_request(const HttpRequest& request) {
  return {request.exchange, request.uuid, logged_request_line(request), hash_of_source(request),
          crdt::request_id_of({request.target, request.body})};
}

}  // namespace node
