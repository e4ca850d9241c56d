// Exports a whole store to a file of JSON lines (node/state/export.h), and imports such a file.
//
// An export reads a snapshot, so the peer may be running. Each line has a running checksum
// (node/backup/export_checksum.h), which reveals changed, missing and truncated lines.
//
// An import validates the whole file first. If a line is invalid, it reports the first few by
// number and imports nothing. Otherwise it merges a few hundred lines per commit, or sends them to
// a running peer. An interrupted import can be repeated safely.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/backup/backup.h"
#include "node/backup/merge.h"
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

// Whether to accept a file with wrong checksums. An edited document keeps its dots and its version
// vector. A peer that has the original therefore ignores the edit, and its state hash equals that
// of a peer with the edited document. The two then differ permanently without any sign of it.
enum class EditedFiles { kRefuse, kAccept };

// The header and the counts of a valid export. check_export() validates the whole file. Unless
// `cluster` is empty, it must match the header.
struct ExportFile {
  ExportHeader head;
  ExportEnd counts;
};
[[nodiscard]] crdt::Result<ExportFile> check_export(const NamedFile& file,
                                                    const std::string& cluster,
                                                    EditedFiles edited = EditedFiles::kRefuse);

// kChannels selects only the channels and their events. Use it for another cluster, which has its
// own roster, grants, settings and retention cutoffs.
enum class ImportScope { kAll, kChannels };

// Calls `visit` for each document and record, in order, with its line's number and text.
using VisitLine = std::function<crdt::Result<void>(std::uint64_t number, const std::string& text)>;
[[nodiscard]] crdt::Result<void> scan_export(const NamedFile& file, ImportScope scope,
                                             const VisitLine& visit);

// Imports into the store of a stopped peer. Creates the store if it is missing and `place` names
// its peer. REQUIRES a successful check_export().
[[nodiscard]] crdt::Result<ImportReport> import_into_store(const NamedFile& file, ImportScope scope,
                                                           const StoreLocation& place,
                                                           const OnProgress& on_progress);

}  // namespace node
