// Reads a stream of the admin API, and resumes it on the next peer when the connection ends.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// Returns the help text about failover, ending in an empty line.
[[nodiscard]] const char* failover_help();

struct StreamRequest {
  std::string target;
  std::string last_id;
  bool follow = true;  // Keep trying while no peer can be reached.
  // Receives every message but `end`, and prints to standard output.
  std::function<void(std::string_view event, nlohmann::json data)> on_message;
};

// Runs until the stream is complete or cannot continue. Returns the exit code.
[[nodiscard]] int read_stream(const AdminOptions& options, StreamRequest request);

}  // namespace node::cli
