// Backup and restore: one file from a store, one store from a file.
//
// Shape    a backup is made from a snapshot (node/disk/lmdb_snapshot.h), so a running peer is
//          copied without being asked. Left out: what this peer covers of others (cursors), and all
//          that lies beside the store: node key, secrets, configuration.
//          A restored store is marked as catching up (crdt/repository/repository.h), and draws a
//          new replica id when it starts, as every start does.
// Errors   one sentence. A backup that fails leaves no file under its name. A restore reads all of
//          the file before it touches anything, and never replaces a store.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "crdt/base/result.h"
#include "gossip/crypto/signing_keys.h"
#include "node/backup/file.h"
#include "node/backup/token_check.h"

namespace node {

struct CopyProgress {
  std::uint64_t rows = 0;
  std::uint64_t rows_total = 0;  // About: what waits in a journal is counted twice.
  std::uint64_t bytes = 0;
};
using OnProgress = std::function<void(const CopyProgress&)>;

// Of a target on the same disk as the store: a backup must not close the peer's write path.
inline constexpr std::uint64_t kBackupFreeBytesMin = std::uint64_t{256} << 20;

// A tenth of what a plain disk writes, so that requests are hardly delayed.
inline constexpr std::uint64_t kBackupBytesPerSecond = 50'000'000;

struct BackupOptions {
  std::string dir;                     // The peer's data_dir.
  std::uint64_t bytes_per_second = 0;  // 0: as fast as the disk allows.
  // If set, the backup fails unless this accepts the snapshot and every checksum is right.
  std::function<crdt::Result<void>(crdt::Transaction&)> check_integrity{};
};

struct BackupReport {
  BackupHeader header;
  std::uint64_t rows = 0;
  std::uint64_t bytes = 0;
  std::uint64_t corrupt_rows = 0;  // Rows with a wrong checksum: copied as they are.
  bool live = false;               // The peer was running.
  bool catching_up = false;        // Its store was: the copy may be far older than its date.
};

// Finishes `output` only if it succeeds.
[[nodiscard]] crdt::Result<BackupReport> write_backup(BackupOutput& output,
                                                      const BackupOptions& options,
                                                      const OnProgress& on_progress);

struct RestoreOptions {
  std::string dir;      // Must not hold a store.
  std::string node;     // Whose store it becomes; empty: the one it was.
  std::string cluster;  // Where not empty, a backup of another cluster is refused,
  // and where these are not, one of a cluster of the same name that has others.
  std::set<gossip::VerifyKey> operators{};
  // If set, a backup is refused if it has OAuth tokens and this secret decrypts none of them.
  std::optional<crdt::Bytes> cluster_secret{};
  bool accept = false;  // The store serves without first catching up with another peer.
};

struct RestoreReport {
  BackupSummary summary;
  std::string node;
  TokenCount tokens;
};

// Fails if `dir` already holds a store.
[[nodiscard]] crdt::Result<void> check_no_store(const std::string& dir);

[[nodiscard]] crdt::Result<RestoreReport> restore_backup(const NamedFile& file,
                                                         const RestoreOptions& options,
                                                         const OnProgress& on_progress);

}  // namespace node
