#include "gossip/sync/missed.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace gossip {
namespace {

// The writes to one document since the cursor.
struct Written {
  // Each local epoch's counter before its first write.
  std::map<crdt::ReplicaId, std::uint64_t> behind;
  bool by_others = false;
};

using Documents = std::map<std::string, Written>;
using Rows = std::vector<std::pair<std::uint64_t, crdt::LogRow>>;

void add_row(const crdt::LogRow& row, Documents& documents) {
  for (std::size_t i = 0; i < row.documents.size(); ++i) {
    Written& written = documents[row.documents[i]];
    if (row.previous_counters.empty()) {
      written.by_others = true;
    } else {
      written.behind.try_emplace(row.source.epoch, row.previous_counters[i]);
    }
  }
}

crdt::VersionVector version_at_cursor(const crdt::VersionVector& now, const Written& written) {
  crdt::VersionVector version;
  for (const auto& [replica, counter] : now.entries()) {
    const auto behind = written.behind.find(replica);
    version.advance(replica, behind == written.behind.end() ? counter : behind->second);
  }
  return version;
}

}  // namespace

Missed missed_since(crdt::ReadView& repository, std::uint64_t cursor, crdt::ReplicaId receiver) {
  Documents documents;
  Rows own;
  std::uint64_t last = cursor;
  const auto scanned = repository.scan_log(cursor, [&](std::uint64_t seq, const crdt::LogRow& row) {
    if (seq != last + 1 || seq > cursor + Missed::kRowsMax) return false;
    last = seq;
    if (row.source.epoch == receiver) return true;
    add_row(row, documents);
    if (!row.previous_counters.empty()) own.emplace_back(seq, row);
    return true;
  });
  // Rows that were deleted or not read may hold other peers' writes.
  if (!scanned || last != repository.head()) return {};
  Missed missed;
  for (auto& [seq, row] : own) {
    const bool others = std::ranges::any_of(
        row.documents, [&](const std::string& key) { return documents[key].by_others; });
    if (others) continue;
    missed.rows.insert(seq);
    std::ranges::move(row.records, std::back_inserter(missed.want.records));
  }
  for (const auto& [key, written] : documents) {
    if (written.by_others) continue;
    // A corrupt document is skipped, as in offers. Its repair logs a new row.
    const crdt::Result<crdt::VersionVector> version = repository.version(key);
    if (version) missed.want.documents.push_back({key, version_at_cursor(*version, written)});
  }
  return missed;
}

}  // namespace gossip
