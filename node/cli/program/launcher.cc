#include "node/cli/program/launcher.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>

#include "node/cli/program/completion.h"

namespace node::cli {
namespace {

// Peers are started from the binary that the user ran, even if it was renamed.
constexpr const char* kServerVariable = "MUSTER_SERVER_PROGRAM";

}  // namespace

CLI::App* add_external(CLI::App& app, const ExternalCommand& command) {
  return app.add_subcommand(std::string(command.name), std::string(command.description));
}

std::optional<ExternalCommand> find_external(const std::vector<std::string>& words) {
  auto first = words.begin();
  auto last = words.end();
  if (words.size() > 1 && words.front() == kCompleteArgument) {
    ++first;
    --last;  // The word that is being completed.
  }
  const auto command =
      std::find_if(first, last, [](const std::string& word) { return !word.starts_with('-'); });
  for (const ExternalCommand& external : {kDemoCommand, kFakeSlackCommand, kBenchCommand}) {
    if (command != last && *command == external.name) return external;
  }
  return std::nullopt;
}

int exec_external(const ExternalCommand& command, const std::vector<std::string>& words) {
  const auto program = find_muster_program(std::string(command.program));
  if (!program) return failed(program.error(), kUnusable);
  std::vector<std::string> line{*program};
  line.append_range(words);
  ::setenv(kServerVariable, running_program().c_str(), 1);
  return failed(replace_process(line), kUnusable);
}

crdt::Result<std::string> find_server() {
  const char* launcher = std::getenv(kServerVariable);
  if (launcher != nullptr && *launcher != 0) return launcher;
  return find_muster_program("muster");
}

}  // namespace node::cli
