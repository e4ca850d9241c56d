// Looks up in a store whether it has the changes that its peer claims to have. Each function
// REQUIRES stores without open transactions.
//
// Documents in `affected.corrupted` and `affected.forked` are skipped. After a fork all records
// are, because a record's key does not name its document.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "crdt/repository/repository.h"
#include "node/core/store.h"
#include "simulation/cluster/affected_documents.h"

namespace simulation {

struct Lookup {
  std::optional<std::string> missing;  // Names something that the store lacks.
  bool complete = true;                // Nothing was skipped or unreadable.
};

[[nodiscard]] Lookup look_up_change(node::Store& holder, const crdt::Change& change,
                                    const AffectedDocuments& affected);

// Selects the log rows below a cursor that are checked.
struct CheckedRows {
  std::uint64_t newest = UINT64_MAX;  // How many rows to check while `seen` is 0.
  // The last row checked so far. The next check starts after it. That is safe while both processes
  // keep running: the holder keeps what it has, and a later row names any further change.
  std::uint64_t seen = 0;
};

// A claim to have the changes in another store's log, up to a position.
struct LogClaim {
  crdt::Cursor position;
  // In the middle of a scan, the claim does not include a document that a later row names again.
  bool scanning = false;
};

// REQUIRES two distinct stores.
[[nodiscard]] Lookup look_up_log(node::Store& holder, node::Store& other, const LogClaim& claim,
                                 CheckedRows& rows, const AffectedDocuments& affected);

}  // namespace simulation
