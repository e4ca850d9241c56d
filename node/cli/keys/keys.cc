// `muster keys`: replaces the cluster's keys while it runs.
#include <CLI/CLI.hpp>

#include "node/cli/keys/commands.h"

namespace node::cli {

void add_keys(CLI::App& app, Action& action) {
  CLI::App* keys = app.add_subcommand("keys", "Replace the cluster's keys while it runs");
  CLI::App* rotate = keys->add_subcommand("rotate", "Replace a key on all peers");
  add_rotate_operator(*rotate, action);
  add_rotate_cluster_secret(*rotate, action);
  for (CLI::App* group : {keys, rotate}) {
    group->require_subcommand(1);
    group->footer("Example:\n  muster keys rotate cluster-secret");
  }
}

}  // namespace node::cli
