// Renders a peer's status for a terminal: a summary, the table of peers, and details.
// docs/guides/troubleshoot.md explains the output. Programs read the JSON instead.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace node::cli {

// `status` is the response to GET /status. Fields that it lacks are left out.
[[nodiscard]] std::string status_text(const nlohmann::json& status);

}  // namespace node::cli
