// The subcommands that run peers and manage the cluster.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

inline constexpr const char* kPrintProxyFilesAgain =
    "The proxies' files name the peers. On each proxy's machine, print its file again with\n"
    "muster proxy caddy --install, or the same for haproxy.\n";

void add_admins(CLI::App& app, Action& action);
void add_init(CLI::App& app, Action& action);
void add_invite(CLI::App& app, Action& action);
void add_join(CLI::App& app, Action& action);
void add_maintenance(CLI::App& app, Action& action);
void add_peers(CLI::App& app, Action& action);
void add_providers(CLI::App& app, Action& action);
void add_settings(CLI::App& app, Action& action);
void add_serve(CLI::App& app, Action& action);

}  // namespace node::cli
