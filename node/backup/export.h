// Export and import of a whole store: files of node/state/export.h's lines.
//
// Shape    an export is read from a snapshot, running peer or not, and each line is sealed together
//          with all before it (node/backup/export_checksum.h): a line that was changed, left out or
//          cut off shows. An import reads all of the file before it changes anything; then it joins
//          some hundred lines a commit, or hands them to a running peer.
// Errors   bad lines are named by number, the first few of them; then nothing is imported. An
//          import that is interrupted later is simply made again.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/backup/backup.h"
#include "node/config/config.h"
#include "node/state/export.h"

namespace node {

struct ExportReport {
  ExportEnd counts;
  std::uint64_t bytes = 0;
  bool catching_up = false;  // The store may lack changes that other peers have.
};

// Finishes `output` only if it succeeds.
[[nodiscard]] crdt::Result<ExportReport> write_export(const std::string& dir, BackupOutput& output,
                                                      const OnProgress& on_progress);

// Whether sums and counts must be as write_export() left them. A document that was edited keeps the
// dots and the version of the one it was: a peer that holds that one takes nothing of it, and its
// hash equals that of a peer that took the edited one. They differ for good, and nothing shows it.
enum class EditedFiles { kRefuse, kAccept };

// The whole file is sound: its head and what it holds. `cluster`, where not empty, must be the
// head's.
struct ExportFile {
  ExportHeader head;
  ExportEnd counts;
};
[[nodiscard]] crdt::Result<ExportFile> check_export(const NamedFile& file,
                                                    const std::string& cluster,
                                                    EditedFiles edited = EditedFiles::kRefuse);

// Channels alone, with their events, are what another cluster can take: it has peers, admins,
// settings and horizons of its own.
enum class ImportScope { kAll, kChannels };

// Calls `visit` for each document and record, in order, with its line's number and text.
using VisitLine = std::function<crdt::Result<void>(std::uint64_t number, const std::string& text)>;
[[nodiscard]] crdt::Result<void> scan_export(const NamedFile& file, ImportScope scope,
                                             const VisitLine& visit);

struct ImportReport {
  std::uint64_t lines = 0;
  std::uint64_t changed = 0;  // Of them: the others held nothing that was new.
};

// Into the store of a peer that does not run. A peer that never ran gets a store, where the place
// says whose it is. REQUIRES check_export().
[[nodiscard]] crdt::Result<ImportReport> import_into_store(const NamedFile& file, ImportScope scope,
                                                           const StoreLocation& place,
                                                           const OnProgress& on_progress);

}  // namespace node
