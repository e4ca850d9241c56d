// The destinations of a backup's bytes.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/os/new_file.h"

namespace node {

class BackupOutput {
 public:
  BackupOutput() = default;
  virtual ~BackupOutput() = default;
  BackupOutput(const BackupOutput&) = delete;
  BackupOutput& operator=(const BackupOutput&) = delete;

  [[nodiscard]] virtual crdt::Result<void> write(std::string_view bytes) = 0;
  // Called once, after the last write, and only if the backup is complete.
  [[nodiscard]] virtual crdt::Result<void> finish() = 0;
  // The open file that receives the bytes, or -1.
  [[nodiscard]] virtual int descriptor() const { return -1; }
};

class FileBackupOutput final : public BackupOutput {
 public:
  // `file` must be open and outlive this object.
  explicit FileBackupOutput(NewFile& file) : file_(file) {}

  crdt::Result<void> write(std::string_view bytes) override { return file_.write(bytes); }
  crdt::Result<void> finish() override { return file_.finish(); }
  [[nodiscard]] int descriptor() const override { return file_.descriptor(); }

 private:
  NewFile& file_;
};

class StandardBackupOutput final : public BackupOutput {
 public:
  crdt::Result<void> write(std::string_view bytes) override;
  crdt::Result<void> finish() override;
  [[nodiscard]] int descriptor() const override;
};

// The destination that a command line names: standard output for "-", or else a new file.
class BackupDestination {
 public:
  // Also ignores SIGXFSZ, so that exceeding a file-size limit fails the write.
  [[nodiscard]] crdt::Result<void> open(const std::string& path);
  [[nodiscard]] BackupOutput& output();

 private:
  NewFile file_;
  FileBackupOutput to_file_{file_};
  StandardBackupOutput to_standard_output_;
  bool is_file_ = false;
};

}  // namespace node
