// Stores the pages of a Journal: in a file in production (node/disk/journal_file.h), and in rows of
// a store in tests and the simulator (node/engine/journal_rows.h).
//
// A journal file is an array of equal-sized pages, indexed by slot. An unwritten page reads as
// zeros. Writes are durable when sync() returns; before that, any part of them may be. Each file of
// a store has a unique identity.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "node/core/store.h"

namespace node {

class JournalStorage {
 public:
  static constexpr std::size_t kPageBytes = 4'096;  // The block size of disks and file systems.

  virtual ~JournalStorage() = default;

  // Durably creates an empty file, switches to it and returns its identity. Keeps the old file.
  [[nodiscard]] virtual boost::system::result<std::uint64_t, CommitError> make() = 0;

  // Switches to the file with this identity. Fails if it does not exist.
  [[nodiscard]] virtual crdt::Result<void> open(std::uint64_t identity) = 0;

  // These delete the current file, or all other files. Errors are ignored.
  virtual void remove() = 0;
  virtual void remove_others() = 0;

  [[nodiscard]] virtual std::size_t pages() const = 0;

  // Reads `count` pages from `slot` on. REQUIRES slot + count <= pages().
  [[nodiscard]] virtual crdt::Result<crdt::Bytes> read(std::size_t slot, std::size_t count) = 0;

  // Writes whole pages from `slot` on. REQUIRES that they end at or before pages().
  [[nodiscard]] virtual boost::system::result<void, CommitError> write(std::size_t slot,
                                                                       crdt::BytesView pages) = 0;
  [[nodiscard]] virtual boost::system::result<void, CommitError> sync() = 0;

  // Prepares the pages that the next writes will use. Call it while idle. Errors are ignored.
  virtual void zero_ahead() {}

  // Whether another process may append during a replay.
  [[nodiscard]] virtual bool shared() const { return false; }
};

}  // namespace node
