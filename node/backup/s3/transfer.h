// Moves backups between a store and S3. These functions block; a peer runs them in a child process.
#pragma once

#include <functional>
#include <string>

#include "node/backup/backup.h"
#include "node/config/config.h"
#include "node/s3/upload.h"

namespace node {

// Streams a backup of the store at `place` to `object`, without a local copy. Stores nothing unless
// the backup is complete: the peer must be a member, caught up and free of known corruption.
//
// Replaces the handlers of SIGINT and SIGTERM while it runs. The first signal aborts the upload.
[[nodiscard]] crdt::Result<BackupReport> upload_backup(BlockingS3Client& s3, const S3Object& object,
                                                       const StoreLocation& place,
                                                       std::uint64_t bytes_per_second,
                                                       S3Upload::Options upload,
                                                       const OnProgress& on_progress);

// Downloads a backup to a nameless file in `dir`, which must exist. If `source` is not an object,
// it is treated as a folder, and the newest intact backup of `cluster` in it is chosen. `cluster`
// may be empty if the folder holds only one. `warn` is told of each corrupt backup that is skipped,
// and of an older backup that is much larger.
[[nodiscard]] crdt::Result<NamedFile> download_backup(
    BlockingS3Client& s3, const S3Object& source, const std::string& cluster,
    const std::string& dir, const OnProgress& on_progress,
    const std::function<void(const std::string&)>& warn);

}  // namespace node
