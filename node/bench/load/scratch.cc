#include "node/bench/load/scratch.h"

#include <signal.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <string>
#include <string_view>

#include "node/bench/load/disk.h"

namespace node::bench {
namespace {

constexpr std::string_view kScratchPrefix = "muster-bench-";

// Returns the pid in "muster-bench-<pid>-XXXXXX", or 0 if the name has none.
pid_t owner_in(std::string_view name) {
  pid_t owner = 0;
  if (!name.starts_with(kScratchPrefix)) return 0;
  name.remove_prefix(kScratchPrefix.size());
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), owner);
  const bool named = error == std::errc() && end != name.data() + name.size() && *end == '-';
  return named ? owner : 0;
}

// A benchmark that was killed can leave gigabytes behind.
void remove_abandoned_folders(const std::filesystem::path& in) {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(in, ignored)) {
    const pid_t owner = owner_in(entry.path().filename().string());
    const bool gone = owner > 0 && ::kill(owner, 0) != 0 && errno == ESRCH;
    if (gone) std::filesystem::remove_all(entry.path(), ignored);
  }
}

}  // namespace

crdt::Result<std::unique_ptr<ScratchFolder>> ScratchFolder::make_anywhere(const std::string& base,
                                                                          bool keep) {
  std::error_code error;
  std::filesystem::path in = base;
  if (in.empty()) in = std::filesystem::temp_directory_path(error);
  if (!error) std::filesystem::create_directories(in, error);
  if (!error) remove_abandoned_folders(in);
  const std::string owner = keep ? "kept" : std::to_string(::getpid());
  std::string path = (in / (std::string(kScratchPrefix) + owner + "-XXXXXX")).string();
  if (error || ::mkdtemp(path.data()) == nullptr) {
    return crdt::Error("cannot create a directory in " + in.string());
  }
  return std::unique_ptr<ScratchFolder>(new ScratchFolder(path, keep));
}

crdt::Result<std::unique_ptr<ScratchFolder>> ScratchFolder::make(const std::string& base,
                                                                 bool keep) {
  auto folder = make_anywhere(base, keep);
  if (!folder || !is_in_memory((*folder)->path())) return folder;
  return crdt::Error(
      (*folder)->path().parent_path().string() +
      " is in memory, so writes are not durable; choose a directory on a disk with --dir");
}

ScratchFolder::~ScratchFolder() {
  std::error_code ignored;
  if (!keep_) std::filesystem::remove_all(path_, ignored);
}

}  // namespace node::bench
