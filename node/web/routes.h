// The routes that the console needs from the node itself. Features serve the rest of the API.
#pragma once

#include <span>

#include "node/admin/api.h"

namespace node {

[[nodiscard]] std::span<const slack::Route> web_routes();

}  // namespace node
