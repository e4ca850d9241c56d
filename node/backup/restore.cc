// Implements the restore functions of node/backup/backup.h.
#include <lmdb.h>
#include <unistd.h>

#include <filesystem>
#include <utility>

#include "crdt/base/checksum.h"
#include "crdt/repository/catch_up_stage.h"
#include "crdt/repository/keyspace.h"
#include "gossip/roster/roster.h"
#include "node/backup/backup.h"
#include "node/backup/members.h"
#include "node/disk/lmdb_create.h"
#include "node/disk/store_marker.h"
#include "node/os/dir_lock.h"
#include "node/os/privileges.h"
#include "node/os/sync_folder.h"

namespace node {
namespace {

// These bound the dirty pages of a transaction.
constexpr std::uint64_t kRowsPerTransaction = 10'000;
constexpr std::uint64_t kBytesPerTransaction = 16 << 20;
constexpr std::uint64_t kProgressEveryRows = 10'000;

// A data file that has a temporary name until finish() publishes it.
class NewStore {
 public:
  explicit NewStore(std::string path) : path_(std::move(path)) {}
  ~NewStore() {
    close();
    if (!path_.empty()) ::unlink(path_.c_str());
  }
  NewStore(const NewStore&) = delete;
  NewStore& operator=(const NewStore&) = delete;

  int open() {
    ::unlink(path_.c_str());  // An earlier attempt may have left it.
    int code = mdb_env_create(&environment_);
    if (code == 0) code = mdb_env_set_mapsize(environment_, map_bytes_for(path_));
    // NOSYNC: finish() syncs once. NOLOCK: no other process opens the temporary name.
    const unsigned flags = MDB_NOSUBDIR | MDB_NOLOCK | MDB_NOSYNC;
    if (code == 0) code = mdb_env_open(environment_, path_.c_str(), flags, 0600);
    return code == 0 ? begin() : code;
  }

  // If `append` is set, REQUIRES a key above all earlier ones.
  int put(crdt::BytesView key, crdt::BytesView value, bool append) {
    MDB_val name{key.size(), const_cast<char*>(key.data())};
    MDB_val content{value.size(), const_cast<char*>(value.data())};
    int code = mdb_put(transaction_, database_, &name, &content, append ? MDB_APPEND : 0);
    bytes_ += key.size() + value.size();
    if (code != 0 || (++rows_ < kRowsPerTransaction && bytes_ < kBytesPerTransaction)) return code;
    rows_ = bytes_ = 0;
    code = mdb_txn_commit(std::exchange(transaction_, nullptr));
    if (code == 0) code = mdb_env_set_mapsize(environment_, map_bytes_for(path_));
    return code == 0 ? begin() : code;
  }

  int finish(const std::string& final_path) {
    int code = mdb_txn_commit(std::exchange(transaction_, nullptr));
    if (code == 0) code = mdb_env_sync(environment_, 1);
    close();
    if (code == 0) code = publish_file(path_, final_path);
    if (code == 0) path_.clear();
    return code;
  }

 private:
  int begin() {
    const int code = mdb_txn_begin(environment_, nullptr, 0, &transaction_);
    return code == 0 ? mdb_dbi_open(transaction_, nullptr, 0, &database_) : code;
  }

  void close() {
    if (transaction_ != nullptr) mdb_txn_abort(std::exchange(transaction_, nullptr));
    if (environment_ != nullptr) mdb_env_close(std::exchange(environment_, nullptr));
  }

  std::string path_;
  MDB_env* environment_ = nullptr;
  MDB_txn* transaction_ = nullptr;
  MDB_dbi database_ = 0;
  std::uint64_t rows_ = 0;   // Rows in the open transaction.
  std::uint64_t bytes_ = 0;  // Bytes in the open transaction.
};

crdt::Error failed(const std::string& dir, int code) {
  return crdt::Error("cannot create a store in " + dir + ": " + mdb_strerror(code) +
                     "; nothing was restored");
}

// The roster in a backup, verified with the given operator keys.
class BackupRoster {
 public:
  explicit BackupRoster(const RestoreOptions& options)
      : roster_(options.cluster, options.operators) {}

  void read(crdt::BytesView key, crdt::BytesView value) {
    const auto record = roster_record_in(key, value);
    if (!record) return;
    any_ = true;
    roster_.insert(*record);
  }

  // Whether the backup has roster entries, but none that these operators signed.
  [[nodiscard]] bool is_foreign() const { return any_ && roster_.members().empty(); }

 private:
  gossip::Roster roster_;
  bool any_ = false;
};

crdt::Result<BackupSummary> verify(const NamedFile& file, const RestoreOptions& options,
                                   TokenCheck& tokens) {
  BackupRoster members(options);
  auto summary = read_backup(file, [&](crdt::BytesView key, crdt::BytesView value) {
    if (!options.operators.empty()) members.read(key, value);
    tokens.read(key, value);
    if (crdt::keyspace::is_backed_up(key)) return crdt::Result<void>();
    return crdt::Result<void>(crdt::Error("is corrupt: it has a row that backups never contain"));
  });
  if (!summary) return summary;
  const BackupHeader& header = summary->header;
  if (const auto ours = check_store_format(file.name, header.store_format); !ours) {
    return ours.error();
  }
  if (!options.cluster.empty() && options.cluster != header.cluster) {
    return crdt::Error(file.name + " is from cluster " + header.cluster +
                       ", but the configuration is for cluster " + options.cluster);
  }
  if (members.is_foreign()) {
    return crdt::Error(
        file.name + " is from another cluster named " + header.cluster +
        ": this cluster's operator keys signed none of its members. To recover that cluster, put "
        "its membership file back. To copy only its channels, run muster restore FILE --data "
        "EMPTY-DIR, then muster export --data EMPTY-DIR | muster import - --channels-only");
  }
  return summary;
}

crdt::Result<void> build(const NamedFile& file, const RestoreOptions& options,
                         const BackupSummary& seen, const std::string& node,
                         const OnProgress& on_progress) {
  NewStore store(options.dir + "/data.mdb.restoring");
  if (const int code = store.open()) return failed(options.dir, code);
  const StoreMarker marker{std::string(kStoreFormat), seen.header.cluster, node};
  if (const int code = store.put(kMarkerKey, encode(marker), true)) {
    return failed(options.dir, code);
  }
  CopyProgress progress{0, seen.rows, 0};
  const auto again = read_backup(file, [&](crdt::BytesView key, crdt::BytesView value) {
    if (const int code = store.put(key, value, true)) {
      return crdt::Result<void>(failed(options.dir, code));
    }
    progress.bytes += key.size() + value.size();
    if (++progress.rows % kProgressEveryRows == 0) on_progress(progress);
    return crdt::Result<void>();
  });
  if (!again) return again.error();
  if (again->checksum != seen.checksum) {
    return crdt::Error(file.name + " changed while it was being read; nothing was restored");
  }
  const crdt::Bytes why = crdt::concat(
      seen.header.digest.documents == 0 ? crdt::kEmptyBackup : "it was restored from a backup",
      " of ", seen.header.made_at);
  int code = options.accept
                 ? 0
                 : store.put(crdt::keyspace::catching_up(), crdt::with_checksum(why), false);
  if (code == 0) code = store.finish(options.dir + "/data.mdb");
  if (code != 0) return failed(options.dir, code);
  on_progress({seen.rows, seen.rows, progress.bytes});
  return {};
}

}  // namespace

crdt::Result<void> check_no_store(const std::string& dir) {
  std::error_code error;
  if (!std::filesystem::exists(dir + "/data.mdb", error)) return {};
  // A running peer would keep writing to a store that is moved away.
  if (const auto lock = DirLock::acquire(dir); !lock) return lock.error();
  return crdt::Error("there is a store in " + dir +
                     " already; move that directory aside, or restore to another one");
}

crdt::Result<RestoreReport> restore_backup(const NamedFile& file, const RestoreOptions& options,
                                           const OnProgress& on_progress) {
  if (const auto free = check_no_store(options.dir); !free) return free.error();
  TokenCheck token_check;
  auto summary = verify(file, options, token_check);
  if (!summary) return summary.error();
  const TokenCount tokens = token_check.count(options.keys.value_or(gossip::Config{}));
  if (options.keys && tokens.locked_secrets > 0) {
    return crdt::Error(
        "this peer's identity.key and membership file do not open the rotated cluster secret in " +
        file.name +
        "; nothing was restored. Use the files of a peer that was a member at the time of the "
        "backup, or that joined later. If such a peer will run too, use --ignore-cluster-secret; "
        "it passes the secret on to every member");
  }
  if (options.keys && tokens.stored > 0 && tokens.decrypted == 0) {
    return crdt::Error(
        "this peer's cluster secret does not decrypt the Slack OAuth tokens in " + file.name +
        "; nothing was restored. Put the original secret in the file that "
        "peers.cluster_secret_file "
        "names. If it is lost, use --ignore-cluster-secret; every workspace and user must then "
        "connect again");
  }
  // The directory may be new, so its owner may not have been checked yet.
  if (const auto entered = make_dir_and_drop_privileges(options.dir); !entered)
    return entered.error();
  const auto lock = DirLock::acquire(options.dir);
  if (!lock) return lock.error();
  std::string node = options.node.empty() ? summary->header.node : options.node;
  const auto built = build(file, options, *summary, node, on_progress);
  if (!built) return built.error();
  return RestoreReport{std::move(*summary), std::move(node), tokens};
}

}  // namespace node
