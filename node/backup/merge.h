// Merges documents and records into the store of a stopped peer. A merge never undoes newer
// changes, and repeating it has no effect.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/backup/backup.h"
#include "node/config/config.h"
#include "node/state/export.h"

namespace node {

struct ImportReport {
  std::uint64_t lines = 0;
  std::uint64_t changed = 0;  // Lines that added something to the store.
};

using MergeLine = std::function<crdt::Result<void>(ExportLine)>;

// Merges each line that `feed` passes to its argument. `source` is the file that they come from.
// Creates the store if there is none, and `place` names its peer.
[[nodiscard]] crdt::Result<ImportReport> merge_into_store(
    const StoreLocation& place, const NamedFile& source,
    const std::function<crdt::Result<void>(const MergeLine&)>& feed, const OnProgress& on_progress);

// Merges a backup of the same cluster into the store in `dir`. It needs room for a second store.
[[nodiscard]] crdt::Result<ImportReport> merge_backup(const NamedFile& file, const std::string& dir,
                                                      const OnProgress& on_progress);

}  // namespace node
