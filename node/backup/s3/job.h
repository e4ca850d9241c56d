// One run of the backup schedule, and the messages that hand it to a child process.
//
// The bucket is the only record of the schedule. A run lists the peer's backups, makes a new one if
// the newest is older than the interval, and only then deletes the oldest.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/config/config.h"

namespace node {

// In the data directory. Names the open multipart upload, so that the next run can abort it if the
// process is killed.
inline constexpr const char* kOpenUploadFile = "backup.upload";

// In the data directory. Holds the random id that names this store's scheduled backups.
inline constexpr const char* kBackupMakerFile = "backup.id";

struct BackupJob {
  S3Config s3;
  StoreLocation place;
  std::string maker;       // See node/backup/s3/catalog.h.
  bool list_only = false;  // Only finds the time of the newest backup.
};

struct BackupOutcome {
  std::uint64_t newest = 0;  // Unix time of the peer's newest backup. 0 if none is known.
  std::string uploaded;      // The URL of the backup that this run made, if any.
  std::uint64_t bytes = 0;   // Its size.
  std::uint64_t deleted = 0;
  std::string error;
};

// Creates kBackupMakerFile if it is missing. REQUIRES `config.s3` and the store's lock.
[[nodiscard]] BackupJob backup_job_of(const Config& config);

// Blocks. Must not run in the process that has the store open, because LMDB forbids that.
[[nodiscard]] BackupOutcome run_backup_job(const BackupJob& job);

// An encoded job contains the S3 secret.
[[nodiscard]] std::string encode_backup_job(const BackupJob& job);
[[nodiscard]] crdt::Result<BackupJob> decode_backup_job(std::string_view text);
[[nodiscard]] std::string encode_backup_outcome(const BackupOutcome& outcome);
[[nodiscard]] crdt::Result<BackupOutcome> decode_backup_outcome(std::string_view text);

}  // namespace node
