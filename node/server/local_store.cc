#include "node/server/local_store.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/repository/catch_up_stage.h"
#include "crdt/repository/repository.h"
#include "gossip/roster/entry.h"
#include "node/config/files.h"
#include "node/os/dir_lock.h"
#include "node/os/system_facts.h"
#include "node/os/text_file.h"

namespace node {
namespace {

// Whether another peer could fill an empty store.
bool knows_others(const gossip::Config& config) {
  const gossip::PublicKey own = public_key_of(config.identity);
  const auto is_other = [&](const crdt::Record& record) {
    const auto entry = gossip::read_entry(config.cluster, record);
    return entry && entry->member.node_key != own;
  };
  return !config.peers.empty() || std::any_of(config.roster.begin(), config.roster.end(), is_other);
}

// The first peer's membership file names no other peer, so only this file can tell a wiped store
// from a new cluster.
std::string served_marker(const Config& config) { return config.membership_file + ".served"; }

bool has_served(const Config& config) {
  std::error_code unknown;
  return !config.membership_file.empty() && std::filesystem::exists(served_marker(config), unknown);
}

// `muster bootstrap peer` writes this file. It cannot tell a first start from a lost volume.
bool is_bootstrapped(const Config& config) {
  return !config.membership_file.empty() &&
         !is_missing_file(config.membership_file + ".bootstrapped");
}

// Returns why an empty store may not serve yet, or nothing if it may.
std::string_view empty_store_reason(const Config& config) {
  if (has_served(config)) return crdt::kDeletedStore;
  return is_bootstrapped(config) ? crdt::kNewDirectory : "";
}

// The journal is created after the data file, so a journal alone means that the file was deleted.
bool lost_data_file(const std::string& dir) {
  std::error_code error;
  if (std::filesystem::exists(dir + "/data.mdb", error) || error) return false;
  const std::filesystem::directory_iterator files(dir, error);
  return std::any_of(begin(files), end(files), [](const auto& file) {
    return JournalFile::is_journal_name(file.path().filename().string());
  });
}

}  // namespace

crdt::Result<LocalStore> open_local_store(const Config& config, Log& log) {
  LmdbStore::Options options;
  options.dir = config.data_dir;
  options.cluster = config.replica.gossip.cluster;
  options.node = config.replica.name;
  options.map_bytes = config.map_bytes;
  options.disk_reserve_bytes = config.disk_reserve_bytes;
  const bool refillable = knows_others(config.replica.gossip);
  if (refillable) {
    options.on_quarantine = [&log](const std::string& text) { log.write(Level::kError, text); };
  }
  if (lost_data_file(config.data_dir)) {
    const std::string what = config.data_dir + " has a journal, but data.mdb is missing";
    if (!refillable) {
      return crdt::Error(what + "; put it back, or " + LmdbStore::recovery_advice(config.data_dir));
    }
    log.write(Level::kError, what + "; starting with an empty store, which other peers will fill");
  }
  auto opened = LmdbStore::open(options);
  if (!opened) return opened.error();
  LocalStore store{std::move(*opened), std::make_unique<JournalFile>(config.data_dir), nullptr};
  store.front = std::make_unique<WriteBehind>(*store.lmdb, *store.journal, WriteBehind::Limits{});
  auto replayed = store.front->open();
  if (!replayed && refillable) {
    if (const auto moved = store.lmdb->quarantine(replayed.error().message); !moved) {
      return moved.error();
    }
    replayed = store.front->open();
  }
  if (replayed) return store;
  return crdt::Error(replayed.error().message + "; " + LmdbStore::recovery_advice(config.data_dir));
}

bool store_may_open_later(const Config& config) {
  constexpr std::uint64_t kJournalRoom = 64 << 20;  // Twice the size of a new journal.
  const DiskSpace disk = disk_space_of(config.data_dir);
  const bool full = disk.bytes > 0 && disk.free_bytes < config.disk_reserve_bytes + kJournalRoom;
  return full || !DirLock::acquire(config.data_dir);
}

crdt::Result<void> update_catch_up_state(LocalStore& store, const Config& config, Log& log) {
  crdt::Repository repository;
  repository.use(store.front->begin());
  const auto opened = repository.open();  // The Replica repairs a corrupt log.
  std::string why = repository.recovery().catching_up();
  if (why.empty() && opened && repository.head() == 0) why = empty_store_reason(config);
  if (why.empty() && store.lmdb->copied())
    why = "its data file is a copy of the one that it last used";
  if (config.accept_restored && !why.empty()) {
    log.write(Level::kWarning, "serving because of --accept-restored, although " + why);
    why.clear();
  }
  if (why == repository.recovery().catching_up()) {
    store.front->abort();
  } else {
    repository.recovery().set_catching_up(why);
    if (const auto marked = store.front->commit(); !marked) {
      return crdt::Error("cannot mark the store in " + config.data_dir +
                         " as a copy: " + marked.error().message);
    }
  }
  if (why == crdt::kNewDirectory) {
    log.write(Level::kInfo,
              "this peer has a new data directory; it is ready when it has synced with a ready "
              "peer or, in a new cluster, with all initial peers");
  } else if (crdt::is_old_copy(why)) {
    log.write(Level::kWarning, "this peer may lack recent changes, because " + why +
                                   "; it catches up with the other peers, if there are any");
  } else if (!why.empty()) {
    log.write(Level::kWarning,
              "this peer is not ready until it has caught up with another peer, because " + why +
                  "; if no other copy exists, start it once with --accept-restored");
  }
  return store.lmdb->copied() ? store.lmdb->adopt_file() : crdt::Result<void>();
}

void mark_as_served(const Config& config, Log& log) {
  if (config.membership_file.empty() || has_served(config)) return;
  const auto written = write_new_file(
      served_marker(config),
      "This peer has had a store. If its store is empty, it must catch up before it serves.\n");
  if (!written) log.write(Level::kWarning, written.error().message);
}

}  // namespace node
