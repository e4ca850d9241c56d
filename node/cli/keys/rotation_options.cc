#include "node/cli/keys/rotation_options.h"

#include <CLI/CLI.hpp>

namespace node::cli {

void add_rotation_options(CLI::App& command, RotationOptions& options) {
  add_admin_options(command, options.peer);
  add_wait_options(command, options.wait);
  command.add_flag("--assume-upgraded", options.assume_upgraded,
                   "Make a peer of release 0.6.0 go on although a member is unreachable");
  command.add_flag("--json", options.json, "Print the result as JSON");
}

crdt::Result<std::string> rotation_query(const RotationOptions& options) {
  auto query = wait_query(options.wait);
  if (query && options.assume_upgraded) *query += "&assume_upgraded=true";
  return query;
}

}  // namespace node::cli
