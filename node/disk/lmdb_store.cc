#include "node/disk/lmdb_store.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <stdexcept>
#include <tuple>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/repository/catch_up_stage.h"
#include "crdt/repository/keyspace.h"
#include "node/core/store_key.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_check.h"
#include "node/disk/lmdb_create.h"
#include "node/disk/lmdb_rows.h"
#include "node/disk/store_marker.h"
#include "node/os/disk_full.h"

namespace node {
namespace {

// x86-64 has 128 TiB of address space.
constexpr std::uint64_t kMapBytesMax = std::uint64_t{16} << 40;
// Commits between two checks for dead readers. A killed backup would otherwise pin its pages
// forever. A check takes a few microseconds.
constexpr std::uint64_t kReaderCheckEvery = 1024;
constexpr crdt::BytesView kFileKey("\0file", 5);

// Identifies a file by its inode number and birth time. Inode numbers are reused, but a birth time
// cannot be set. It is 0 if the file system has none. Device numbers can change at a reboot, so
// they are left out.
crdt::Bytes identity_of(const std::string& path) {
  struct statx info{};
  if (::statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &info) != 0) return {};
  const bool has_birth_time = (info.stx_mask & STATX_BTIME) != 0;
  return crdt::big_endian(info.stx_ino) +
         crdt::big_endian(has_birth_time ? static_cast<std::uint64_t>(info.stx_btime.tv_sec) : 0) +
         crdt::big_endian(has_birth_time ? info.stx_btime.tv_nsec : 0);
}

// Moves the journals next to the quarantined store, because they may hold the only copy of its last
// changes. Returns a clause that names their new paths.
std::string quarantine_journals(const std::string& dir, const std::string& quarantine_path) {
  std::vector<std::filesystem::path> journals;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(dir, error)) {
    const std::filesystem::path& path = entry.path();
    if (JournalFile::is_journal_name(path.filename().string())) journals.push_back(path);
  }
  std::string text;
  for (const std::filesystem::path& path : journals) {
    const std::string new_path = quarantine_path + "." + path.filename().string();
    std::filesystem::rename(path, new_path, error);
    text += " and its journal to " + (error ? path.string() : new_path);
  }
  return text;
}

}  // namespace

crdt::Result<std::unique_ptr<LmdbStore>> LmdbStore::open(const Options& options) {
  auto lock = DirLock::acquire(options.dir);
  if (!lock) return lock.error();
  std::unique_ptr<LmdbStore> store(new LmdbStore(options, std::move(*lock)));
  store->options_.map_bytes = (options.map_bytes + kMapAlign - 1) / kMapAlign * kMapAlign;
  if (const auto there = store->create_if_missing(); !there) return there.error();
  if (const auto opened = store->open_file(); !opened) return opened.error();
  if (const auto ours = store->check_marker(); !ours) return ours.error();
  store->check_file();
  return store;
}

// LMDB trusts the pages that it maps, and would create a new store in place of a missing or empty
// file. The check prevents both.
crdt::Result<void> LmdbStore::open_file() {
  const auto corruption = find_lmdb_corruption(data_file());
  if (corruption && *corruption && options_.on_quarantine) return quarantine(**corruption);
  if (corruption && !*corruption) return open_environment();
  return crdt::Error((corruption ? **corruption : corruption.error().message) + "; " +
                     recovery_advice(options_.dir));
}

crdt::Result<void> LmdbStore::quarantine(const std::string& reason) {
  CHECK(options_.on_quarantine && transaction_ == nullptr);
  close_environment();
  std::string quarantine_path;
  std::error_code error;
  for (int i = 1; quarantine_path.empty() || std::filesystem::exists(quarantine_path, error); ++i) {
    quarantine_path = options_.dir + "/data.mdb.damaged-" + std::to_string(i);
  }
  std::filesystem::rename(data_file(), quarantine_path, error);
  if (error) {
    return crdt::Error(reason + ", and the file cannot be moved aside: " + error.message() + "; " +
                       recovery_advice(options_.dir));
  }
  std::filesystem::remove(options_.dir + "/lock.mdb", error);  // It belongs to the old file.
  const std::string journals = quarantine_journals(options_.dir, quarantine_path);
  corrupt_commits_ = 0;
  if (const auto made = create_if_missing(); !made) return made;
  if (const auto opened = open_environment(); !opened) return opened;
  begin().put(crdt::keyspace::catching_up(), crdt::with_checksum(crdt::Bytes(crdt::kDamagedStore)));
  if (const auto marked = commit(); !marked) return crdt::Error(marked.error().message);
  options_.on_quarantine(
      "the store is damaged: " + reason + ". It was moved to " + quarantine_path + journals +
      ". This peer starts with an empty store and resyncs from the other peers. " +
      "Unreplicated changes exist only in the old store");
  return {};
}

std::string LmdbStore::recovery_advice(const std::string& dir) {
  return "restore a backup, or move " + dir +
         " aside so that the peer resyncs from the other peers";
}

LmdbStore::~LmdbStore() {
  if (transaction_ != nullptr) abort();
  close_environment();
}

crdt::Result<void> LmdbStore::create_if_missing() {
  std::error_code error;
  // open_file() reports the error.
  if (std::filesystem::exists(data_file(), error) || error) return {};
  const crdt::Bytes marker = encode({std::string(kStoreFormat), options_.cluster, options_.node});
  if (const int code = create_lmdb_file(data_file(), options_.map_bytes, kMarkerKey, marker)) {
    return explain(code);
  }
  return {};
}

crdt::Result<void> LmdbStore::open_environment() {
  int code = mdb_env_create(&environment_);
  if (code == 0) code = mdb_env_set_mapsize(environment_, options_.map_bytes);
  // NOTLS: transactions belong to the store, not to a thread.
  const bool synced = !crdt::injected(crdt::Bug::kCommitWithoutSync);
  const unsigned flags = MDB_NOTLS | (synced ? 0 : MDB_NOSYNC);
  if (code == 0) code = mdb_env_open(environment_, options_.dir.c_str(), flags, 0600);
  MDB_txn* transaction = nullptr;
  if (code == 0) code = mdb_txn_begin(environment_, nullptr, 0, &transaction);
  if (code == 0) {
    code = mdb_dbi_open(transaction, nullptr, 0, &database_);
    mdb_txn_abort(transaction);
  }
  if (code == 0) return {};
  close_environment();
  return explain(code);
}

crdt::Error LmdbStore::explain(int code) const {
  const std::string what = "cannot open the store in " + options_.dir + ": " + mdb_strerror(code);
  switch (code) {
    case ENOMEM:
      return crdt::Error(what + "; lower store.map_bytes or raise this process's memory limit");
    case ENOSPC:
    case EDQUOT:
      return crdt::Error(what + "; free some disk space and start again");
    case EACCES:
    case EPERM:
    case EROFS:
      return crdt::Error(what + "; make the directory and its files writable for this user");
    default:
      return crdt::Error(what + "; " + recovery_advice(options_.dir));
  }
}

crdt::Result<void> LmdbStore::check_marker() {
  crdt::Bytes found;
  const int code = read_metadata(kMarkerKey, found);
  if (code == MDB_NOTFOUND) {
    return crdt::Error("the LMDB files in " + options_.dir +
                       " belong to another program; set data_dir to another directory");
  }
  if (code != 0) return explain(code);
  StoreMarker marker = decode_marker(found);
  auto ours = check_store_format("the store in " + options_.dir, marker.format);
  if (ours) ours = check_peer_of_store(marker, options_.dir, options_.cluster, options_.node);
  if (!ours || marker.format == kStoreFormat) return ours;
  // Upgrades the marker before any row is written that an older release would misread.
  marker.format = kStoreFormat;
  return write_metadata(kMarkerKey, encode(marker));
}

int LmdbStore::read_metadata(crdt::BytesView metadata_key, crdt::Bytes& row) const {
  MDB_txn* transaction = nullptr;
  if (const int code = mdb_txn_begin(environment_, nullptr, MDB_RDONLY, &transaction)) return code;
  MDB_val key = to_val(metadata_key);
  MDB_val value{};
  const int code = mdb_get(transaction, database_, &key, &value);
  if (code == 0) row = to_view(value);
  mdb_txn_abort(transaction);
  return code;
}

crdt::Result<void> LmdbStore::write_metadata(crdt::BytesView metadata_key, crdt::BytesView row) {
  MDB_txn* transaction = nullptr;
  if (const int code = mdb_txn_begin(environment_, nullptr, 0, &transaction)) return explain(code);
  MDB_val key = to_val(metadata_key);
  MDB_val value = to_val(row);
  if (const int code = mdb_put(transaction, database_, &key, &value, 0)) {
    mdb_txn_abort(transaction);
    return explain(code);
  }
  if (const int code = mdb_txn_commit(transaction)) return explain(code);
  return {};
}

void LmdbStore::check_file() {
  const crdt::Bytes here = identity_of(data_file());
  if (here.empty()) return;
  crdt::Bytes known;
  const int code = read_metadata(kFileKey, known);
  copied_ = code == 0 && known != here;
  // If the write fails, the next start repeats it.
  if (code == MDB_NOTFOUND) std::ignore = adopt_file();
}

crdt::Result<void> LmdbStore::adopt_file() {
  CHECK(transaction_ == nullptr);
  if (const auto done = write_metadata(kFileKey, identity_of(data_file())); !done) return done;
  copied_ = false;
  return {};
}

crdt::Transaction& LmdbStore::begin() {
  CHECK(transaction_ == nullptr);
  int code = -1;
  if (environment_ != nullptr) code = mdb_txn_begin(environment_, nullptr, 0, &transaction_);
  if (code != 0) {
    transaction_ = nullptr;
    close_environment();
    // The file may have been deleted. open_file() then fails instead of creating an empty store.
    if (const auto opened = open_file(); !opened) throw std::runtime_error(opened.error().message);
    code = mdb_txn_begin(environment_, nullptr, 0, &transaction_);
    if (code != 0) throw std::runtime_error(explain(code).message);
  }
  failure_ = 0;
  dirty_ = false;
  return *this;
}

boost::system::result<void, CommitError> LmdbStore::commit() {
  CHECK(transaction_ != nullptr);
  if (failure_ != 0) {
    const int code = failure_;
    abort();
    return recover(code);
  }
  if (!dirty_) {
    abort();
    return {};
  }
  if (auto refused = why_unwritable()) {
    abort();
    return *std::move(refused);
  }
  end_transaction();
  if (++commits_ % kReaderCheckEvery == 0) mdb_reader_check(environment_, nullptr);
  // Frees the transaction whether it succeeds or not.
  const int code = mdb_txn_commit(std::exchange(transaction_, nullptr));
  if (code != 0) return recover(code);
  corrupt_commits_ = 0;
  return {};
}

std::optional<CommitError> LmdbStore::why_unwritable() const {
  if (disk_free_bytes() >= options_.disk_reserve_bytes) return std::nullopt;
  return CommitError(CommitFailure::kDiskFull,
                     "less than store.disk_reserve_bytes is free on the disk of " + options_.dir);
}

void LmdbStore::abort() {
  CHECK(transaction_ != nullptr);
  end_transaction();
  mdb_txn_abort(std::exchange(transaction_, nullptr));
}

void LmdbStore::end_transaction() {
  if (spare_cursor_ != nullptr) mdb_cursor_close(std::exchange(spare_cursor_, nullptr));
}

CommitError LmdbStore::recover(int code) {
  std::string reason = "the store in " + options_.dir + ": " + mdb_strerror(code);
  const bool full = is_disk_full(code) || code == MDB_MAP_FULL;
  CommitFailure kind = full ? CommitFailure::kDiskFull : CommitFailure::kIo;
  if (code == MDB_MAP_FULL && options_.map_bytes < kMapBytesMax) {
    options_.map_bytes = std::min(options_.map_bytes * 2, kMapBytesMax);
    kind = CommitFailure::kIo;  // The reopened map has room, so the caller need not wait for space.
    reason += "; the map was enlarged to " + std::to_string(options_.map_bytes) + " bytes";
  }
  const CommitError error(kind, reason);
  close_environment();
  // One bad read may be transient, so the store is quarantined only after a second one.
  corrupt_commits_ += code == MDB_CORRUPTED || code == MDB_PAGE_NOTFOUND ? 1 : 0;
  if (corrupt_commits_ > 1 && options_.on_quarantine && quarantine(reason)) return error;
  // If this fails, begin() tries again and throws the error.
  std::ignore = open_file();
  return error;
}

void LmdbStore::close_environment() {
  if (environment_ != nullptr) mdb_env_close(std::exchange(environment_, nullptr));
}

StoreSize LmdbStore::size() const {
  MDB_envinfo info{};
  MDB_stat stat{};
  if (environment_ == nullptr || mdb_env_info(environment_, &info) != 0 ||
      mdb_env_stat(environment_, &stat) != 0) {
    return {0, disk_free_bytes()};
  }
  return {(info.me_last_pgno + 1) * stat.ms_psize, disk_free_bytes()};
}

std::uint64_t LmdbStore::disk_free_bytes() const {
  struct statvfs disk{};
  // If the free space is unknown, let the write itself fail.
  if (::statvfs(options_.dir.c_str(), &disk) != 0) return ~std::uint64_t{0};
  return std::uint64_t{disk.f_bavail} * disk.f_frsize;
}

void LmdbStore::note_error(int code) {
  if (code != 0 && code != MDB_NOTFOUND && failure_ == 0) failure_ = code;
}

std::optional<crdt::BytesView> LmdbStore::get(crdt::BytesView key) {
  CHECK(transaction_ != nullptr);
  check_store_key(key);
  MDB_val wanted = to_val(key);
  MDB_val value{};
  const int code = mdb_get(transaction_, database_, &wanted, &value);
  note_error(code);
  if (code != 0) return std::nullopt;
  return to_view(value);
}

// The reused cursor stays at the last write, so writes in key order need no search from the root.
void LmdbStore::put(crdt::BytesView key, crdt::BytesView value) {
  change(key, [&](MDB_cursor* cursor, MDB_val& wanted) {
    MDB_val fresh = to_val(value);
    return mdb_cursor_put(cursor, &wanted, &fresh, 0);
  });
}

void LmdbStore::erase(crdt::BytesView key) {
  change(key, [](MDB_cursor* cursor, MDB_val& wanted) {
    MDB_val held{};
    const int code = mdb_cursor_get(cursor, &wanted, &held, MDB_SET);
    return code == 0 ? mdb_cursor_del(cursor, 0) : code;
  });
}

template <class Write>
void LmdbStore::change(crdt::BytesView key, const Write& write) {
  CHECK(transaction_ != nullptr);
  check_store_key(key);
  dirty_ = true;
  if (failure_ != 0) return;
  MDB_cursor* cursor = acquire_cursor();
  if (cursor == nullptr) return;
  MDB_val wanted = to_val(key);
  note_error(write(cursor, wanted));
  release_cursor(cursor);
}

MDB_cursor* LmdbStore::acquire_cursor() {
  CHECK(transaction_ != nullptr);
  if (spare_cursor_ != nullptr) return std::exchange(spare_cursor_, nullptr);
  MDB_cursor* cursor = nullptr;
  const int code = mdb_cursor_open(transaction_, database_, &cursor);
  note_error(code);
  return code == 0 ? cursor : nullptr;
}

void LmdbStore::release_cursor(MDB_cursor* cursor) {
  if (spare_cursor_ == nullptr) {
    spare_cursor_ = cursor;
  } else {
    mdb_cursor_close(cursor);
  }
}

void LmdbStore::scan(crdt::BytesView from, crdt::BytesView to,
                     const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) {
  MDB_cursor* cursor = acquire_cursor();
  if (cursor == nullptr) return;
  note_error(scan_rows(cursor, from, to, visit));
  release_cursor(cursor);
}

std::optional<crdt::Bytes> LmdbStore::last_key(crdt::BytesView from, crdt::BytesView to) {
  MDB_cursor* cursor = acquire_cursor();
  if (cursor == nullptr) return std::nullopt;
  std::optional<crdt::Bytes> found;
  note_error(find_last_key(cursor, from, to, found));
  release_cursor(cursor);
  return found;
}

}  // namespace node
