// Writes a store to a backup file, and creates a store from one.
//
// A backup reads a snapshot (node/disk/lmdb_snapshot.h), so it needs no help from a running peer.
// It omits the replication cursors and everything outside the store: the node key, the secrets and
// the configuration. A failed backup leaves no file under its final name.
//
// A restore verifies the whole file before it writes anything, and never replaces a store. The new
// store is marked as catching up (crdt/repository/repository.h). Like any store, it gets a new
// replica id when the peer starts.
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
  std::uint64_t rows_total = 0;  // An estimate, which ignores the journal.
  std::uint64_t bytes = 0;
};
using OnProgress = std::function<void(const CopyProgress&)>;

// A backup to the store's own disk stops below this, so that the peer stays writable.
inline constexpr std::uint64_t kBackupFreeBytesMin = std::uint64_t{256} << 20;

// A tenth of an ordinary disk's write rate, so that requests are barely delayed.
inline constexpr std::uint64_t kBackupBytesPerSecond = 50'000'000;

struct BackupOptions {
  std::string dir;                     // The peer's data_dir.
  std::uint64_t bytes_per_second = 0;  // 0 means no limit.
  // If set, the backup fails unless this accepts the snapshot and every checksum is right.
  std::function<crdt::Result<void>(crdt::Transaction&)> check_integrity{};
};

struct BackupReport {
  BackupHeader header;
  std::uint64_t rows = 0;
  std::uint64_t bytes = 0;
  std::uint64_t corrupt_rows = 0;  // Rows with a wrong checksum, which are copied unchanged.
  bool live = false;               // The peer was running.
  // The store was catching up, so the data may be much older than its date.
  bool catching_up = false;
};

// Finishes `output` only if it succeeds.
[[nodiscard]] crdt::Result<BackupReport> write_backup(BackupOutput& output,
                                                      const BackupOptions& options,
                                                      const OnProgress& on_progress);

struct RestoreOptions {
  std::string dir;      // Must not hold a store.
  std::string node;     // The peer that will own the store. Empty keeps the backup's peer.
  std::string cluster;  // If not empty, a backup of another cluster is refused.
  // If not empty, a backup is refused if it has a roster and these keys signed none of its members.
  std::set<gossip::VerifyKey> operators{};
  // If set, a backup is refused if these keys decrypt none of its OAuth tokens, or do not open all
  // of its rotated secrets.
  std::optional<gossip::Config> keys{};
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
