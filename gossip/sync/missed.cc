#include "gossip/sync/missed.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace gossip {
namespace {

// A document since the cursor.
struct Written {
  std::map<crdt::ReplicaId, std::uint64_t> behind;  // By runs of this store.
  bool by_others = false;
};

using Documents = std::map<std::string, Written>;
using Rows = std::vector<std::pair<std::uint64_t, crdt::LogRow>>;

void note(const crdt::LogRow& row, Documents& documents) {
  for (std::size_t i = 0; i < row.documents.size(); ++i) {
    Written& written = documents[row.documents[i]];
    if (row.behind.empty()) {
      written.by_others = true;
    } else {
      written.behind.try_emplace(row.source.run, row.behind[i]);
    }
  }
}

crdt::VersionVector held_before(const crdt::VersionVector& now, const Written& written) {
  crdt::VersionVector held;
  for (const auto& [replica, counter] : now.entries()) {
    const auto behind = written.behind.find(replica);
    held.advance(replica, behind == written.behind.end() ? counter : behind->second);
  }
  return held;
}

}  // namespace

Missed missed_since(crdt::Repository& repository, std::uint64_t told, crdt::ReplicaId receiver) {
  Documents documents;
  Rows own;
  std::uint64_t last = told;
  const auto scanned = repository.scan_log(told, [&](std::uint64_t seq, const crdt::LogRow& row) {
    if (seq != last + 1 || seq > told + Missed::kRowsMax) return false;
    last = seq;
    if (row.source.run == receiver) return true;
    note(row, documents);
    if (!row.behind.empty()) own.emplace_back(seq, row);
    return true;
  });
  // Anybody may have written what was swept, or is too much to read.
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
    // A damaged one is named to nobody, either; healed, it gets a row of its own.
    const crdt::Result<crdt::VersionVector> context = repository.context(key);
    if (context) missed.want.documents.push_back({key, held_before(*context, written)});
  }
  return missed;
}

}  // namespace gossip
