// The options that select a store: its data directory, or the configuration that names it.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"
#include "node/config/config.h"

namespace node::cli {

struct StoreLocationOptions {
  std::string config;
  std::string data;
};

// Adds --config and --data, or else uses the default configuration. `options` outlives `command`.
void add_store_location_options(CLI::App& command, StoreLocationOptions& options);

// Finds the store and drops privileges to its owner (node/os/privileges.h). Open any other files
// from the command line first. With --data, the result has no cluster or node name.
[[nodiscard]] crdt::Result<StoreLocation> enter_store_location(const StoreLocationOptions& options);

}  // namespace node::cli
