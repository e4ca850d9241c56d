#include "node/disk/lmdb_snapshot.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "crdt/base/check.h"
#include "node/disk/lmdb_check.h"
#include "node/disk/lmdb_create.h"
#include "node/disk/lmdb_rows.h"

namespace node {
namespace {

// Releases the lock at once, so that it does not stop a peer from starting.
bool is_locked(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (descriptor < 0) return false;
  const bool locked = ::flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  ::close(descriptor);
  return locked;
}

}  // namespace

crdt::Result<std::unique_ptr<LmdbSnapshot>> LmdbSnapshot::open(const std::string& dir) {
  std::error_code error;
  const std::string data = dir + "/data.mdb";
  if (!std::filesystem::exists(data, error)) {
    return crdt::Error("there is no store in " + dir + (error ? ": " + error.message() : "") +
                       "; expected a peer's data_dir");
  }
  std::unique_ptr<LmdbSnapshot> snapshot(new LmdbSnapshot(dir));
  snapshot->live_ = is_locked(dir + "/lock");
  // A running peer changes pages during the check, and has checked the file when it started.
  if (!snapshot->live_) {
    const auto corruption = find_lmdb_corruption(data);
    if (!corruption) return corruption.error();
    if (*corruption) return crdt::Error(**corruption);
  }
  if (const auto opened = snapshot->open_environment(); !opened) return opened.error();
  if (const auto read = snapshot->read_marker(); !read) return read.error();
  return snapshot;
}

LmdbSnapshot::~LmdbSnapshot() {
  if (transaction_ != nullptr) mdb_txn_abort(transaction_);
  if (environment_ != nullptr) mdb_env_close(environment_);
}

crdt::Result<void> LmdbSnapshot::open_environment() {
  int code = mdb_env_create(&environment_);
  if (code == 0) code = mdb_env_set_mapsize(environment_, map_bytes_for(dir_ + "/data.mdb"));
  if (code == 0) code = mdb_env_open(environment_, dir_.c_str(), MDB_RDONLY | MDB_NOTLS, 0600);
  if (code == 0) code = mdb_reader_check(environment_, nullptr);
  if (code == 0) code = mdb_txn_begin(environment_, nullptr, MDB_RDONLY, &transaction_);
  if (code == 0) code = mdb_dbi_open(transaction_, nullptr, 0, &database_);
  if (code == 0) return {};
  return explain(code);
}

crdt::Result<void> LmdbSnapshot::read_marker() {
  MDB_val key = to_val(kMarkerKey);
  MDB_val value{};
  const int code = mdb_get(transaction_, database_, &key, &value);
  if (code == MDB_NOTFOUND) {
    return crdt::Error("the LMDB files in " + dir_ + " belong to another program");
  }
  if (code != 0) return explain(code);
  marker_ = decode_marker(to_view(value));
  return check_store_format("the store in " + dir_, marker_.format);
}

crdt::Result<std::optional<crdt::Bytes>> LmdbSnapshot::newest(crdt::BytesView key) const {
  MDB_txn* transaction = nullptr;
  if (const int code = mdb_txn_begin(environment_, nullptr, MDB_RDONLY, &transaction)) {
    return explain(code);
  }
  MDB_val wanted = to_val(key);
  MDB_val value{};
  const int code = mdb_get(transaction, database_, &wanted, &value);
  std::optional<crdt::Bytes> found;
  if (code == 0) found.emplace(to_view(value));
  mdb_txn_abort(transaction);
  if (code != 0 && code != MDB_NOTFOUND) return explain(code);
  return found;
}

crdt::Error LmdbSnapshot::explain(int code) const {
  const std::string what = "cannot read the store in " + dir_ + ": " + mdb_strerror(code);
  if (code == EACCES || code == EPERM) return crdt::Error(what + "; run this as the peer's user");
  if (code == MDB_READERS_FULL) return crdt::Error(what + "; wait for other backups to end");
  if (code == MDB_MAP_RESIZED) return crdt::Error(what + "; try again");
  if (code == ENOMEM) return crdt::Error(what + "; raise this process's address-space limit");
  return crdt::Error(what);
}

std::uint64_t LmdbSnapshot::rows() const {
  MDB_stat stat{};
  return mdb_stat(transaction_, database_, &stat) == 0 ? stat.ms_entries : 0;
}

boost::system::result<void, CommitError> LmdbSnapshot::commit() {
  if (failure_ == 0) return {};
  return CommitError(CommitFailure::kIo, explain(failure_).message);
}

StoreSize LmdbSnapshot::size() const {
  MDB_envinfo info{};
  MDB_stat stat{};
  if (mdb_env_info(environment_, &info) != 0 || mdb_env_stat(environment_, &stat) != 0) return {};
  return {(info.me_last_pgno + 1) * stat.ms_psize, 0};
}

void LmdbSnapshot::note_error(int code) {
  if (code != 0 && code != MDB_NOTFOUND && failure_ == 0) failure_ = code;
}

std::optional<crdt::BytesView> LmdbSnapshot::get(crdt::BytesView key) {
  MDB_val wanted = to_val(key);
  MDB_val value{};
  const int code = mdb_get(transaction_, database_, &wanted, &value);
  note_error(code);
  if (code != 0) return std::nullopt;
  return to_view(value);
}

void LmdbSnapshot::put(crdt::BytesView, crdt::BytesView) { CHECK(!"a snapshot is only read"); }
void LmdbSnapshot::erase(crdt::BytesView) { CHECK(!"a snapshot is only read"); }

void LmdbSnapshot::scan(crdt::BytesView from, crdt::BytesView to,
                        const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) {
  MDB_cursor* cursor = nullptr;
  const int code = mdb_cursor_open(transaction_, database_, &cursor);
  note_error(code);
  if (code != 0) return;
  note_error(scan_rows(cursor, from, to, visit));
  mdb_cursor_close(cursor);
}

std::optional<crdt::Bytes> LmdbSnapshot::last_key(crdt::BytesView from, crdt::BytesView to) {
  MDB_cursor* cursor = nullptr;
  const int code = mdb_cursor_open(transaction_, database_, &cursor);
  note_error(code);
  if (code != 0) return std::nullopt;
  std::optional<crdt::Bytes> found;
  note_error(find_last_key(cursor, from, to, found));
  mdb_cursor_close(cursor);
  return found;
}

}  // namespace node
