// Connects a subcommand to a function that runs against one peer's admin API.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// Runs `run` against the peer that `options.admin` names, and returns the exit code.
template <class Options>
int run_with_peer(const Options& options, int (*run)(const Options&, AdminClient&),
                  std::chrono::milliseconds timeout) {
  auto client = AdminClient::open(options.admin, timeout);
  return client ? run(options, *client) : failed(client.error(), kUnusable);
}

// Adds the options that name the peer, which go into `options->admin`. `command` keeps `options`
// alive.
template <class Options>
void add_peer_action(CLI::App& command, std::shared_ptr<Options> options, Action& action,
                     int (*run)(const Options&, AdminClient&),
                     std::chrono::milliseconds timeout = AdminClient::kAnswerWithin) {
  add_admin_options(command, options->admin);
  command.callback([options, &action, run, timeout] {
    require_peer(options->admin);
    action = [options, run, timeout] { return run_with_peer(*options, run, timeout); };
  });
}

}  // namespace node::cli
