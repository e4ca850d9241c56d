// Calls a function in a copy of this process, so that whatever it changes is undone.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/process/memory_file.h"

namespace simulation {

class ForkedCall {
 public:
  using Function = std::function<crdt::Result<std::string>()>;

  // The copy ends with this process. REQUIRES a single thread. Throws std::system_error.
  explicit ForkedCall(const Function& function);

  [[nodiscard]] pid_t pid() const { return pid_; }
  // Waits for the result. Call it once.
  [[nodiscard]] crdt::Result<std::string> finish();

  // Waits until any child has ended, and returns its pid().
  [[nodiscard]] static pid_t await_any();

 private:
  node::MemoryFile result_;
  pid_t pid_;
};

}  // namespace simulation
