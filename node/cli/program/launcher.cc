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
// The benchmarks measure the binary that the user ran, even if it was renamed.
constexpr const char* kBenchServerVariable = "MUSTER_BENCH_SERVER";

// Returns an empty path if /proc is not mounted.
std::filesystem::path running_program() {
  std::error_code ignored;
  return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

// Looks beside the running program, then where the package installs programs.
crdt::Result<std::string> find_muster_program(const std::string& name) {
  const std::filesystem::path own_dir = running_program().parent_path();
  std::string searched;
  for (const std::filesystem::path& dir : {own_dir, std::filesystem::path(kPackageProgramDir)}) {
    if (dir.empty() || dir == searched) continue;
    std::error_code ignored;
    if (std::filesystem::exists(dir / name, ignored)) {
      return {boost::system::in_place_value, dir / name};
    }
    searched += (searched.empty() ? "" : " or ") + dir.string();
  }
  return crdt::Error("the benchmarks need the program " + name + ", which is not in " + searched +
                     "; install the muster package, or build it with ./run build release " + name);
}

}  // namespace

void add_bench(CLI::App& app, Action& /*action*/) {
  app.add_subcommand("bench", "Measure Muster's performance on this machine");
}

bool is_bench_line(const std::vector<std::string>& words) {
  auto first = words.begin();
  auto last = words.end();
  if (words.size() > 1 && words.front() == kCompleteArgument) {
    ++first;
    --last;  // The word that is being completed.
  }
  const auto command =
      std::find_if(first, last, [](const std::string& word) { return !word.starts_with('-'); });
  return command != last && *command == "bench";
}

int exec_bench(const std::vector<std::string>& words) {
  const auto program = find_muster_program("muster-bench");
  if (!program) return failed(program.error(), kUnusable);
  std::vector<char*> arguments = {const_cast<char*>(program->c_str())};  // execv modifies none.
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  ::setenv(kBenchServerVariable, running_program().c_str(), 1);
  ::execv(program->c_str(), arguments.data());
  const std::string reason = std::strerror(errno);
  return failed(crdt::Error("cannot run " + *program + ": " + reason), kUnusable);
}

crdt::Result<std::string> find_bench_server() {
  const char* launcher = std::getenv(kBenchServerVariable);
  if (launcher != nullptr && *launcher != 0) return {boost::system::in_place_value, launcher};
  return find_muster_program("muster");
}

}  // namespace node::cli
