// The checks of `muster doctor` that read other admin routes than /status.
#pragma once

#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/findings/finding.h"
#include "node/net/http_client.h"

namespace node::cli {

using GetRoute = std::function<crdt::Result<HttpAnswer>(const std::string& target)>;

// A request that fails is a problem. A route that the peer's release lacks is none.
[[nodiscard]] Findings examine_routes(const GetRoute& get);

}  // namespace node::cli
