// The options that `muster setup`, `muster init` and `muster join` share.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/cli/cluster/node_files.h"
#include "node/cli/common/command.h"

namespace node::cli {

// Adds --address, the three listen options and --port-offset. The arguments outlive `command`.
void add_address_options(CLI::App& command, std::string& address,
                         ListenAddresses& listen_addresses);

// Adds an optional --dir. Pass its value to peer_dir_or_default().
void add_dir_option(CLI::App& command, std::string& dir);

// Returns `dir` unless it is empty, and otherwise the directory of the default configuration.
[[nodiscard]] crdt::Result<std::string> peer_dir_or_default(const std::string& dir);

// Adds --site and --site-url. `site` must outlive `command`.
void add_site_options(CLI::App& command, SiteChoice& site);

}  // namespace node::cli
