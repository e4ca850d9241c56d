#include "simulation/run/run_settings.h"

#include "simulation/disk/journaled_disk.h"
#include "simulation/disk/lmdb_disk.h"

namespace simulation {

Trace trace_of(const RunSettings& settings) {
  Trace trace;
  if (settings.keep_digests) trace.keep_digests();
  if (settings.describe) trace.describe(*settings.describe);
  trace.set_diagram(settings.diagram);
  return trace;
}

Storage storage_of(const Options& options, const RunSettings& settings, Archive& archive) {
  Storage storage = settings.wrap                       ? memory_storage(settings.wrap)
                    : options.store == StoreKind::kLmdb ? lmdb_storage(options.seed)
                                                        : journaled_storage(options.seed);
  if (options.retention == 0us) return storage;
  storage.watch = [&archive](std::unique_ptr<node::Store> store, const Disk& disk) {
    return archive.watch(std::move(store), disk);
  };
  return storage;
}

}  // namespace simulation
