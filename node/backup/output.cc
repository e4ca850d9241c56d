#include "node/backup/output.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <iostream>
#include <string>

namespace node {
namespace {

crdt::Result<void> standard_output_state() {
  if (std::cout) return {};
  return crdt::Error(std::string("cannot write to standard output: ") + std::strerror(errno));
}

}  // namespace

crdt::Result<void> StandardBackupOutput::write(std::string_view bytes) {
  std::cout << bytes;
  return standard_output_state();
}

crdt::Result<void> StandardBackupOutput::finish() {
  std::cout.flush();
  return standard_output_state();
}

int StandardBackupOutput::descriptor() const { return STDOUT_FILENO; }

}  // namespace node
