// Shrinks the replication log, so that it names each document about once.
//
// A peer that reads the log from any position must still be offered every document that has changed
// since. A mention is therefore dropped only if a later row offers that document in full.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "crdt/repository/components/change_log.h"
#include "crdt/repository/components/document_store.h"

namespace crdt {

class LogCompactor {
 public:
  using Rows = std::vector<std::pair<std::uint64_t, LogRow>>;  // With their numbers, in order.

  LogCompactor(Transaction& txn, ChangeLog& log, DocumentStore& documents)
      : txn_(txn), log_(log), documents_(documents) {}

  // Erases the rows that are stale, and combines those that name only emptied documents.
  void compact(const Rows& rows);

 private:
  [[nodiscard]] bool leave_to_later_row(const std::string& key, std::uint64_t seq);
  void combine(const Rows& rows);

  Transaction& txn_;
  ChangeLog& log_;
  DocumentStore& documents_;
};

}  // namespace crdt
