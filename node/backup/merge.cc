#include "node/backup/merge.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "node/disk/journal_file.h"
#include "node/disk/lmdb_create.h"
#include "node/disk/lmdb_snapshot.h"
#include "node/disk/lmdb_store.h"
#include "node/disk/store_reader.h"
#include "node/os/entropy.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"
#include "node/state/records.h"

namespace node {
namespace {

constexpr std::uint64_t kLinesPerCommit = 256;

// Describes the existing store, or else the one to create.
crdt::Result<LmdbStore::Options> store_options(const StoreLocation& place, const NamedFile& file) {
  // Pages are at least half full, and the rows are about as large as the file.
  const auto bytes = std::max<std::streamoff>(file.from_start().seekg(0, std::ios::end).tellg(), 0);
  LmdbStore::Options options;
  options.map_bytes =
      map_bytes_for(place.data_dir + "/data.mdb", 2 * static_cast<std::uint64_t>(bytes));
  options.dir = place.data_dir;
  options.cluster = place.cluster;
  options.node = place.node;
  if (!path_exists(place.data_dir + "/data.mdb")) {
    if (!place.node.empty()) return options;
    return crdt::Error("there is no store in " + place.data_dir +
                       "; to create one, use --config instead of --data");
  }
  const auto snapshot = LmdbSnapshot::open(place.data_dir);
  if (!snapshot) return snapshot.error();
  options.cluster = (*snapshot)->marker().cluster;
  options.node = (*snapshot)->marker().node;
  return options;
}

crdt::Result<void> feed_store(const std::string& dir, const MergeLine& merge) {
  const auto reader = StoreReader::open(dir);
  if (!reader) return reader.error();
  crdt::Repository repository({}, origin_of);
  repository.use((*reader)->begin());
  if (const auto opened = repository.open(); !opened) return opened.error();
  crdt::Result<void> merged;
  const auto documents =
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        if (merged) merged = merge(DocumentImport{key, document.fragment({})});
      });
  const auto records = repository.scan_records({}, [&](crdt::BytesView key, crdt::BytesView value) {
    if (merged) merged = merge(crdt::Record{crdt::Bytes(key), crdt::Bytes(value)});
    return merged.has_value();
  });
  for (const auto& step : {merged, documents, records}) {
    if (!step) return step;
  }
  return (*reader)->end();
}

}  // namespace

crdt::Result<ImportReport> merge_into_store(
    const StoreLocation& place, const NamedFile& source,
    const std::function<crdt::Result<void>(const MergeLine&)>& feed,
    const OnProgress& on_progress) {
  const auto options = store_options(place, source);
  if (!options) return options.error();
  if (const auto entered = make_dir_and_drop_privileges(place.data_dir); !entered)
    return entered.error();
  auto lmdb = LmdbStore::open(*options);
  if (!lmdb) return lmdb.error();
  JournalFile journal(options->dir);
  WriteBehind store(**lmdb, journal, WriteBehind::Limits{});
  if (const auto opened = store.open(); !opened) return opened.error();
  crdt::Repository repository({}, origin_of);
  ImportReport report;
  const auto commit = [&]() -> crdt::Result<void> {
    if (const auto committed = store.commit(); !committed) {
      return crdt::Error(committed.error().message);
    }
    return {};
  };
  repository.use(store.begin());
  if (const auto opened = repository.open(); !opened) return opened.error();
  crdt::Rng rng(seed_from_system());
  repository.begin_epoch({rng.next() | 1});
  const auto fed = feed([&](ExportLine line) {
    const auto imported = import_line(repository, std::move(line));
    if (!imported) return crdt::Result<void>(imported.error());
    if (imported->seq != 0) ++report.changed;
    if (++report.lines % kLinesPerCommit != 0) return crdt::Result<void>();
    on_progress({report.lines, report.lines + 1, 0});
    auto committed = commit();
    repository.use(store.begin());
    return committed;
  });
  if (!fed) {
    store.abort();
    return fed.error();
  }
  if (const auto committed = commit(); !committed) return committed.error();
  return report;
}

crdt::Result<ImportReport> merge_backup(const NamedFile& file, const std::string& dir,
                                        const OnProgress& on_progress) {
  const std::string scratch = dir + "/merging";
  std::error_code ignored;
  std::filesystem::remove_all(scratch, ignored);  // An earlier attempt may have left it.
  const auto restored = restore_backup(file, {scratch, "", ""}, on_progress);
  const auto feed = [&](const MergeLine& merge) { return feed_store(scratch, merge); };
  StoreLocation place;
  place.data_dir = dir;
  auto report = restored ? merge_into_store(place, file, feed, on_progress) : restored.error();
  std::filesystem::remove_all(scratch, ignored);
  return report;
}

}  // namespace node
