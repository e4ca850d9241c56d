// Rebuilds corrupt log rows from what one scrub pass reads.
//
// A log row only names items. A document's header tells which row changed it last. A record that no
// intact row names must have been in a corrupt row.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/repository/components/change_log.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class LogRebuilder {
 public:
  // All methods do nothing if `corrupt_rows` is empty.
  explicit LogRebuilder(const std::set<std::uint64_t>& corrupt_rows);

  // Call these for every intact item. All log rows must come before the first record.
  void add_document(const std::string& key, std::uint64_t seq);
  void add_log_row(const LogRow& row);
  void add_record(BytesView key);

  // Overwrites the corrupt rows, and returns their sequence numbers. Lists the records in new rows,
  // because a peer's cursor may already be past the corrupt ones.
  std::vector<std::uint64_t> write(Transaction& txn, ChangeLog& log,
                                   const StoreDigest& digest) const;

 private:
  std::map<std::uint64_t, std::vector<std::string>> documents_;  // By corrupt row.
  std::vector<std::uint64_t> logged_;  // Hashes of the record keys in intact rows.
  bool logged_sorted_ = false;
  std::vector<Bytes> unlogged_;  // The keys of all other records.
};

}  // namespace crdt
