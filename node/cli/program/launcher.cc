#include "node/cli/program/launcher.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "node/cli/program/completion.h"

namespace node::cli {
namespace {

constexpr const char* kPackageProgramDir = "/usr/bin";
// Peers are started from the binary that the user ran, even if it was renamed.
constexpr const char* kServerVariable = "MUSTER_SERVER_PROGRAM";

}  // namespace

std::filesystem::path running_program() {
  std::error_code ignored;
  return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

crdt::Result<std::string> find_muster_program(const std::string& name) {
  const std::filesystem::path own_dir = running_program().parent_path();
  std::string searched;
  for (const std::filesystem::path& dir : {own_dir, std::filesystem::path(kPackageProgramDir)}) {
    if (dir.empty() || dir == searched) continue;
    std::error_code ignored;
    if (std::filesystem::exists(dir / name, ignored)) {
      return dir / name;
    }
    searched += (searched.empty() ? "" : " or ") + dir.string();
  }
  return crdt::Error("this command needs the program " + name + ", which is not in " + searched +
                     "; install the muster package, or build it with ./run build release " + name);
}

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
  std::vector<char*> arguments = {const_cast<char*>(program->c_str())};  // execv modifies none.
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  ::setenv(kServerVariable, running_program().c_str(), 1);
  ::execv(program->c_str(), arguments.data());
  const std::string reason = std::strerror(errno);
  return failed(crdt::Error("cannot run " + *program + ": " + reason), kUnusable);
}

crdt::Result<std::string> find_server() {
  const char* launcher = std::getenv(kServerVariable);
  if (launcher != nullptr && *launcher != 0) return launcher;
  return find_muster_program("muster");
}

}  // namespace node::cli
