// Names a request in the log.
#pragma once

#include <string>

#include "node/core/event.h"

namespace node {

// Leaves out the query, which can hold a token or an authorization code, also if the path or the
// "?" is mistyped. A sender may also put its token into the path.
[[nodiscard]] std::string logged_request_line(const HttpRequest& request);

}  // namespace node
