// An output file that a command line names. It appears under its name only when it is complete, and
// never replaces an existing file. Errors name the file.
//
// The data goes to PATH.unfinished, with mode 0600 because it can contain a peer's data. A leftover
// from an earlier attempt is replaced, unless another process is still writing it.
//
// A helper process keeps the privileges to rename and delete the file (node/os/privileges.h), so
// the caller can drop its own. The helper deletes an unfinished file even if the caller is killed.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

class NewFile {
 public:
  NewFile() = default;
  ~NewFile();  // Removes the file unless finish() succeeded.
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;

  // Fails if `path` exists, even as a dangling symlink.
  [[nodiscard]] crdt::Result<void> open(const std::string& path);
  [[nodiscard]] crdt::Result<void> write(std::string_view bytes);
  [[nodiscard]] crdt::Result<void> finish();
  void unpublish();  // Removes the file after finish().

  [[nodiscard]] int descriptor() const { return descriptor_; }

 private:
  enum class Command : char { kPublish, kRemove };

  [[nodiscard]] crdt::Error failed(const char* doing) const;
  [[nodiscard]] bool start_helper();
  [[noreturn]] void run_helper(int commands) const noexcept;
  [[nodiscard]] int send_to_helper(Command command) const;

  std::string path_;
  std::string unfinished_;
  int descriptor_ = -1;
  int socket_ = -1;
  pid_t helper_ = -1;
  std::uint64_t unsynced_ = 0;
};

// Also true for a dangling symlink.
[[nodiscard]] bool path_exists(const std::string& path);

}  // namespace node
