// Finds the token of a sender of alerts, which may be unable to set an Authorization header.
#pragma once

#include <string>

#include "node/core/event.h"

namespace node {

// Returns the request's Authorization header if that has a bearer token, or if the path is not for
// senders. Otherwise it returns "Bearer " and the first token among:
//
//   1. "routing_key" in the body of a PagerDuty event
//   2. "token" or "apiKey" in the query
//   3. the header's GenieKey, or its basic password, or its basic user if there is no password
//
// Returns "" if there is none. The body is only scanned, and need not be valid.
[[nodiscard]] std::string sender_authorization(const HttpRequest& http);

}  // namespace node
