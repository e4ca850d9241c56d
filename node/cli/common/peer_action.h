// Connects a subcommand to a function that runs against one peer's admin API.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// Adds the options that name the peer, which go into `options->admin`. `command` keeps `options`
// alive.
template <class Options>
void add_peer_action(CLI::App& command, std::shared_ptr<Options> options, Action& action,
                     int (*run)(const Options&, AdminClient&),
                     std::chrono::milliseconds timeout = AdminClient::kAnswerWithin) {
  add_admin_options(command, options->admin);
  command.callback([options, &action, run, timeout] {
    require_peer(options->admin);
    action = [options, run, timeout] {
      auto client = AdminClient::open(options->admin, timeout);
      return client ? run(*options, *client) : failed(client.error(), kUnusable);
    };
  });
}

}  // namespace node::cli
