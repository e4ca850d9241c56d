// Turns the bodies that the fake Slack produces into requests for a peer.
#pragma once

#include <string>

#include "crdt/base/request_id.h"
#include "node/core/event.h"
#include "slack/fake/workspace.h"

namespace simulation {

// Returns the id that a peer derives from a command, an interaction or an event.
[[nodiscard]] crdt::RequestId request_id_in(const std::string& body);

[[nodiscard]] node::HttpRequest http_request_of(const slack::fake::SignedRequest& sent);

}  // namespace simulation
