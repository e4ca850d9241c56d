// The options of every subcommand of `muster keys rotate`.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/wait_options.h"

namespace node::cli {

struct RotationOptions {
  AdminOptions peer;
  WaitOptions wait;
  bool assume_upgraded = false;
  bool json = false;
};

// `options` outlives `command`.
void add_rotation_options(CLI::App& command, RotationOptions& options);

// Returns a query with "wait", "timeout" and possibly "assume_upgraded".
[[nodiscard]] crdt::Result<std::string> rotation_query(const RotationOptions& options);

}  // namespace node::cli
