// The interface to a peer's transactional key-value store. It has one writer, and a commit returns
// only when it is durable. Use it only on the driver's thread.
//
// Production uses LMDB (node/disk/lmdb_store.h) behind a journal (node/engine/write_behind.h).
// Tests and the simulator also use memory stores that can lose unsynced commits.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "crdt/repository/transaction.h"

namespace node {

enum class CommitFailure {
  kDiskFull,  // Nothing was stored. Writes are refused until there is space again.
  kIo,        // The transaction may or may not be stored. The store was reopened.
};

struct CommitError {
  CommitError() = default;
  CommitError(CommitFailure failure, std::string what) : kind(failure), message(std::move(what)) {}

  CommitFailure kind = CommitFailure::kIo;
  std::string message;
};

[[noreturn]] inline void throw_exception_from_error(const CommitError& error,
                                                    const boost::source_location&) {
  throw std::runtime_error(error.message);
}

struct StoreSize {
  std::uint64_t used_bytes = 0;  // The store's own pages.
  std::uint64_t free_bytes = 0;  // Free space on the store's disk.
};

class Store {
 public:
  virtual ~Store() = default;

  // Begins the write transaction, which is valid until commit() or abort(). REQUIRES that none is
  // open.
  virtual crdt::Transaction& begin() = 0;

  // Makes all writes since begin() durable, or none of them.
  [[nodiscard]] virtual boost::system::result<void, CommitError> commit() = 0;

  // Discards all writes since begin().
  virtual void abort() = 0;

  // Call while no request is waiting. Does maintenance that later commits would otherwise have to
  // do. The stored data stays the same. Treat an error like a failed commit. REQUIRES no open
  // transaction.
  [[nodiscard]] virtual boost::system::result<void, CommitError> do_idle_work() { return {}; }

  [[nodiscard]] virtual StoreSize size() const = 0;

  // False if a read of the open transaction has failed. Results computed from the transaction must
  // then be discarded, and its commit will fail.
  [[nodiscard]] virtual bool reads_ok() const = 0;

  // Returns the error that a commit with writes would get now, if one is known in advance.
  [[nodiscard]] virtual std::optional<CommitError> why_unwritable() const = 0;
};

}  // namespace node
