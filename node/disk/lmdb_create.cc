#include "node/disk/lmdb_create.h"

#include <fcntl.h>
#include <lmdb.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "node/os/sync_folder.h"

namespace node {
namespace {

int put_one(MDB_env* environment, crdt::BytesView key, crdt::BytesView value) {
  MDB_txn* transaction = nullptr;
  if (const int code = mdb_txn_begin(environment, nullptr, 0, &transaction)) return code;
  MDB_dbi database = 0;
  MDB_val name{key.size(), const_cast<char*>(key.data())};
  MDB_val content{value.size(), const_cast<char*>(value.data())};
  int code = mdb_dbi_open(transaction, nullptr, 0, &database);
  if (code == 0) code = mdb_put(transaction, database, &name, &content, 0);
  if (code == 0) return mdb_txn_commit(transaction);  // Also syncs the earlier writes.
  mdb_txn_abort(transaction);
  return code;
}

int build(const std::string& path, std::uint64_t map_bytes, crdt::BytesView key,
          crdt::BytesView value) {
  MDB_env* environment = nullptr;
  if (const int code = mdb_env_create(&environment)) return code;
  int code = mdb_env_set_mapsize(environment, map_bytes);
  // NOLOCK: no other process opens the temporary name, and a lock file would be left behind.
  if (code == 0) code = mdb_env_open(environment, path.c_str(), MDB_NOSUBDIR | MDB_NOLOCK, 0600);
  if (code == 0) code = put_one(environment, key, value);
  mdb_env_close(environment);
  return code;
}

}  // namespace

std::uint64_t map_bytes_for(const std::string& path, std::uint64_t growth) {
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(path, error);
  return ((error ? 0 : size) + growth + kMapHeadroomBytes) / kMapAlign * kMapAlign;
}

int create_lmdb_file(const std::string& path, std::uint64_t map_bytes, crdt::BytesView key,
                     crdt::BytesView value) {
  const std::string unfinished = path + ".new";
  if (::unlink(unfinished.c_str()) != 0 && errno != ENOENT) return errno;
  if (const int code = build(unfinished, map_bytes, key, value)) {
    ::unlink(unfinished.c_str());
    return code;
  }
  if (std::rename(unfinished.c_str(), path.c_str()) != 0) return errno;
  const std::filesystem::path folder = std::filesystem::absolute(path).parent_path();
  // The directory may be new too. If its parent cannot be opened, it is not new.
  static_cast<void>(sync_folder(folder.parent_path()));
  return sync_folder(folder);
}

}  // namespace node
