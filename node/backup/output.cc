#include "node/backup/output.h"

#include <unistd.h>

#include <cerrno>
#include <csignal>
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

crdt::Result<void> BackupDestination::open(const std::string& path) {
  std::signal(SIGXFSZ, SIG_IGN);
  is_file_ = path != "-";
  return is_file_ ? file_.open(path) : crdt::Result<void>();
}

BackupOutput& BackupDestination::output() {
  if (is_file_) return to_file_;
  return to_standard_output_;
}

}  // namespace node
