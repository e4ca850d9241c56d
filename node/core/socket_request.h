// How the Socket Mode client addresses the replica: as HttpRequests with Listener::kSocket.
//
//   Method  Target           Body         Reply
//   POST    envelope's type  its payload  That of the same request over HTTP
//   GET     /readyz          none         200 if this peer should hold a connection, else 503
//
// `timestamps` holds Slack's current time in whole seconds, or nothing if that is unknown.
#pragma once

#include "node/core/event.h"

namespace node {

[[nodiscard]] inline bool is_socket_probe(const HttpRequest& request) {
  return request.listener == Listener::kSocket && request.method == "GET";
}

}  // namespace node
