// Decides whether a store may be the source of a backup that replaces older ones.
#pragma once

#include "crdt/base/result.h"
#include "crdt/repository/transaction.h"
#include "node/config/config.h"

namespace node {

// Fails if the store is catching up or has a document flagged as corrupt. If `place` names a
// membership file, also fails if the peer is still joining or has been removed.
[[nodiscard]] crdt::Result<void> check_backup_source(crdt::Transaction& txn,
                                                     const StoreLocation& place);

}  // namespace node
