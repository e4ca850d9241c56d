// Moves backups between a store and S3. These functions block; a peer runs them in a child process.
#pragma once

#include <functional>
#include <string>
#include <vector>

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

enum class BackupChoice {
  kNewest,
  // A peer that was cut off may have made the newest. Removed peers count only if no other is left.
  kNewestOfEachMember,
};

// Downloads one or more backups to nameless files in `dir`, which must exist, and returns them with
// the newest first. If `source` is not an object, it is treated as a folder, and `choice` selects
// among the intact backups of `cluster` in it. `cluster` may be empty if the folder holds only one.
// `warn` is told of each backup that is skipped, and of an older one that is much larger.
[[nodiscard]] crdt::Result<std::vector<NamedFile>> download_backups(
    BlockingS3Client& s3, const S3Object& source, const std::string& cluster, BackupChoice choice,
    const std::string& dir, const OnProgress& on_progress,
    const std::function<void(const std::string&)>& warn);

}  // namespace node
