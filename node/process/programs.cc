#include "node/process/programs.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace node {
namespace {

constexpr const char* kPackageProgramDir = "/usr/bin";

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

crdt::Error replace_process(std::vector<std::string> words) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  ::execv(arguments.front(), arguments.data());
  const std::string reason = std::strerror(errno);
  return crdt::Error("cannot run " + words.front() + ": " + reason);
}

}  // namespace node
