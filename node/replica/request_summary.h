// What is needed to fail a request after a bug. It has neither the body nor the credentials.
#pragma once

#include <string>

#include "crdt/base/request_id.h"
#include "node/core/event.h"

namespace node {

struct RequestSummary {
  ExchangeId exchange;
  Uuid uuid;
  std::string line;         // For the log.
  crdt::RequestId source;   // A hash of the route and the credentials.
  crdt::RequestId content;  // A hash of the target and the body.
};

[[nodiscard]] RequestSummary summarize_request(const HttpRequest& request);

}  // namespace node
