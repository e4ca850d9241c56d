// Simulates what a power loss does to a store's files: unsynced writes are lost, kept or torn.
//
// simulation/disk/file_calls.h routes the calls for data.mdb and journal-* in a watched folder to
// this class. The real files play the role of the page cache. This class keeps the contents that
// each dirty page had at its last sync. A write through an O_DSYNC descriptor is synced at once.
// File names and allocated space are durable at once.
//
// Synced data is never lost, unless the disk lies about syncs. A power loss then undoes the latest
// syncs, newest first, including the creation of files and the removal of journals.
//
// Not thread-safe.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "simulation/core/random_stream.h"

namespace simulation {

class UnsyncedFiles {
 public:
  static constexpr std::size_t kPageBytes = 4'096;  // The page size of LMDB and the journal.
  static constexpr std::size_t kSectorBytes = 512;  // The unit that a disk writes atomically.

  // Decides which file calls fail.
  class FaultPolicy {
   public:
    // A call returns a nonzero `error` whether or not it `happens`.
    struct Outcome {
      int error = 0;
      bool happens = true;
    };

    virtual ~FaultPolicy() = default;
    [[nodiscard]] virtual Outcome on_write() = 0;
    [[nodiscard]] virtual Outcome on_sync() = 0;  // Called only if the file has unsynced pages.
    virtual void on_synced() = 0;
    [[nodiscard]] virtual std::uint64_t free_bytes() const = 0;
  };

  // Watches `folder`, whose path must not contain symbolic links. `policy` must outlive this
  // object.
  UnsyncedFiles(std::string folder, FaultPolicy& policy);
  ~UnsyncedFiles();

  UnsyncedFiles(const UnsyncedFiles&) = delete;
  UnsyncedFiles& operator=(const UnsyncedFiles&) = delete;

  // A power loss keeps the first `kept_percent` of the syncs made while the disk lies. They all
  // become durable when it stops lying.
  void set_lying(bool lying, std::uint64_t kept_percent);

  // Keeps, drops or tears each unsynced page at random. If `undo_false_syncs`, also undoes the
  // syncs that the disk lied about. REQUIRES that the store has closed its files.
  void lose_power(RandomStream& random, bool undo_false_syncs);

  // Drops all state. Call this after replacing the files.
  void reset();

  // --- Intercepted calls ---
  // `write` performs the system call and returns its result.
  [[nodiscard]] ssize_t write(int descriptor, const std::string& name, off_t offset,
                              std::size_t size, const std::function<ssize_t()>& write);
  [[nodiscard]] int sync(const std::string& name);
  [[nodiscard]] int allocate(int descriptor, const std::string& name, off_t end);
  // Returns whether to unlink the file now. Otherwise that is deferred, so that it can be undone.
  [[nodiscard]] bool removes(const std::string& name);
  [[nodiscard]] std::uint64_t free_bytes() const { return policy_.free_bytes(); }

 private:
  class Descriptor;
  // Old contents by page number. Shorter at the end of a file.
  using Pages = std::map<std::uint64_t, std::string>;
  struct File {
    std::shared_ptr<Descriptor> own;
    off_t size = 0;  // At the last sync.
    Pages pages;
  };

  void keep_pages(int descriptor, const std::string& name, off_t offset, std::size_t size);
  [[nodiscard]] int sync_pages(const std::string& name, std::uint64_t first, std::uint64_t last);
  static void restore_pages(const File& file);
  static void restore_file(const File& file);
  void lose_unsynced_pages(RandomStream& random);

  std::string folder_;
  FaultPolicy& policy_;
  std::map<std::string, File> files_;  // The files with unsynced pages, by name.
  std::vector<File> false_syncs_;      // The undo data of each sync that the disk lied about.
  std::vector<std::string> removed_;   // The names of files whose removal is deferred.
  bool lying_ = false;
  std::uint64_t kept_percent_ = 0;
};

}  // namespace simulation
