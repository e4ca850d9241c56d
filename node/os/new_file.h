// NewFile: a file that the command line names. It appears under its name when it is whole, and
// never replaces one.
//
// Shape    written beside it, as PATH.unfinished, for its owner alone (mode 0600): what a peer
//          holds is theirs to read whose peer it is. What an earlier attempt left is replaced, but
//          not under the hands of whoever writes it still.
//          A process of its own keeps the rights that the names need (node/os/privileges.h): the
//          writer may give its own up, and what it left unfinished goes, however it ends.
// Errors   one sentence that names the file; nothing is left of it.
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
  ~NewFile();  // Removes what was not finished.
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;

  // An Error where `path` is taken, be it by a link to nowhere.
  [[nodiscard]] crdt::Result<void> open(const std::string& path);
  [[nodiscard]] crdt::Result<void> write(std::string_view bytes);
  [[nodiscard]] crdt::Result<void> finish();
  void unpublish();  // After finish().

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

// Whether something has this name already, be it a link to nowhere.
[[nodiscard]] bool path_exists(const std::string& path);

}  // namespace node
