// The names of backups in S3, and the choice of which ones to delete.
//
// A backup is named TIME-MAKER.backup, as in 20261120T232413Z-5c1e9a07.backup. The maker of a
// scheduled backup is a random id that is lost together with the data directory, so a peer that
// starts again with an empty store never deletes the backups of its earlier one. Only a complete
// backup is ever stored under such a name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "node/s3/blocking_client.h"

namespace node {

inline constexpr std::string_view kManualBackupMaker = "manual";

struct StoredBackup {
  std::string key;
  std::uint64_t bytes = 0;
  crdt::WallTime time;
  std::string maker;
  std::string cluster;  // Empty unless the key ends with backups/CLUSTER/PEER/NAME.
};

[[nodiscard]] std::string backup_name(crdt::WallTime time, std::string_view maker);

// Returns nothing if the object is not named like a backup.
[[nodiscard]] std::optional<StoredBackup> parse_stored_backup(const S3Entry& entry);

// Returns the backups at any depth under `folder`, newest first.
[[nodiscard]] crdt::Result<std::vector<StoredBackup>> list_backups(BlockingS3Client& s3,
                                                                   const S3Object& folder);

// Returns those of `backups` that lie directly in `folder` and that `maker` made up to `now`. One
// with a later time was made under a wrong clock, and must not delay or displace newer ones.
[[nodiscard]] std::vector<StoredBackup> own_backups(std::vector<StoredBackup> backups,
                                                    const std::string& folder,
                                                    const std::string& maker, crdt::WallTime now);

[[nodiscard]] inline std::string s3_url_of(const S3Object& object) {
  return "s3://" + object.bucket + "/" + object.key;
}

// Whether `text` starts with s3://, in any case.
[[nodiscard]] bool is_s3_location(std::string_view text);

// Parses s3://BUCKET or s3://BUCKET/KEY. A bare s3:// stands for `configured`, which has an empty
// bucket if there is none.
[[nodiscard]] crdt::Result<S3Object> parse_s3_location(std::string_view text,
                                                       const S3Object& configured);

[[nodiscard]] inline bool is_s3_folder(const S3Object& object) {
  return object.key.empty() || object.key.ends_with('/');
}

}  // namespace node
