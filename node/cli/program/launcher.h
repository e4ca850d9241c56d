// The commands that other programs implement, so that the server does not link them: `bench` in
// `muster-bench`, and `demo` and `fake-slack` in `muster-demo`. `muster` replaces itself with that
// program, which parses the line and also answers --help and shell completion for it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"
#include "node/process/programs.h"

namespace node::cli {

struct ExternalCommand {
  std::string_view name;
  std::string_view program;
  std::string_view description;
};

inline constexpr ExternalCommand kDemoCommand{"demo", "muster-demo",
                                              "Run three local peers and a fake Slack"};
inline constexpr ExternalCommand kFakeSlackCommand{
    "fake-slack", "muster-demo", "Run a fake Slack for trying your own peers on this machine"};
inline constexpr ExternalCommand kBenchCommand{"bench", "muster-bench",
                                               "Measure Muster's performance on this machine"};

// Lists the command in `app`, without subcommands or options.
CLI::App* add_external(CLI::App& app, const ExternalCommand& command);

// Returns the command if the arguments run it, or ask to complete a word that follows it.
[[nodiscard]] std::optional<ExternalCommand> find_external(const std::vector<std::string>& words);

// Returns an exit code only if the program cannot be started.
[[nodiscard]] int exec_external(const ExternalCommand& command,
                                const std::vector<std::string>& words);

// For the other programs: returns the `muster` that started this one, or else the one that was
// installed with it.
[[nodiscard]] crdt::Result<std::string> find_server();

}  // namespace node::cli
