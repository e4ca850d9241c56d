// Opens a peer's store on disk and decides whether it is current enough to serve.
#pragma once

#include <memory>

#include "crdt/base/result.h"
#include "node/config/config.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/write_behind.h"
#include "node/os/log.h"

namespace node {

struct LocalStore {
  std::unique_ptr<LmdbStore> lmdb;
  std::unique_ptr<JournalFile> journal;
  std::unique_ptr<WriteBehind> front;  // Combines the other two. The driver uses only this.
};

// Takes the store's lock and replays its journal. A corrupt store is moved aside if other peers can
// fill a new one. `log` must outlive the result.
[[nodiscard]] crdt::Result<LocalStore> open_local_store(const Config& config, Log& log);

// Whether a store that failed to open may open later, because it is locked or its disk is full.
[[nodiscard]] bool store_may_open_later(const Config& config);

// Marks a copied or wiped store as catching up, because it may lack acknowledged changes.
[[nodiscard]] crdt::Result<void> update_catch_up_state(LocalStore& store, const Config& config,
                                                       Log& log);

// Records outside the store that this peer has served, so that a wiped store can be recognized.
void mark_as_served(const Config& config, Log& log);

}  // namespace node
