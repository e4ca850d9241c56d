#include "crdt/repository/components/log_compactor.h"

#include <algorithm>

#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

constexpr std::size_t kCombinedDocumentsMax = 64;  // As in one offer to a peer.

}  // namespace

void LogCompactor::compact(const Rows& rows) {
  const auto exists = [&](const Bytes& key) { return txn_.get(keyspace::record(key)).has_value(); };
  Rows emptied;
  std::size_t names = 0;
  for (auto entry : rows) {
    const std::uint64_t seq = entry.first;
    // The newest row holds the digest and marks the end of the log.
    if (seq == log_.head() || std::ranges::any_of(entry.second.records, exists)) continue;
    std::vector<std::string>& keys = entry.second.documents;
    std::erase_if(keys, [&](const std::string& key) { return leave_to_later_row(key, seq); });
    const auto is_emptied = [&](const std::string& key) {
      return documents_.was_emptied_at(txn_, key, seq);
    };
    if (keys.empty()) {
      txn_.erase(keyspace::log(seq));
    } else if (keys.size() < kCombinedDocumentsMax && std::ranges::all_of(keys, is_emptied)) {
      names += keys.size();
      if (names > kCombinedDocumentsMax) {
        combine(std::exchange(emptied, {}));
        names = keys.size();
      }
      emptied.push_back(std::move(entry));
    }
  }
  combine(emptied);
}

// Returns whether row `seq` need not name the document. A row from a peer's push stands only for
// that one change, so it loses its source, and is then offered by name.
bool LogCompactor::leave_to_later_row(const std::string& key, std::uint64_t seq) {
  const Result<std::uint64_t> last = documents_.last_seq(txn_, key);
  if (!last || *last <= seq) return last && *last == 0;
  Result<LogRow> later = log_.read(txn_, *last);
  if (later && later->source.seq != 0) {
    later->source = {};
    log_.overwrite(txn_, *last, *later);
  }
  return later.has_value();
}

// The last row takes over, because a reader that has passed it has passed the others.
void LogCompactor::combine(const Rows& rows) {
  if (rows.size() < 2) return;
  const std::uint64_t last = rows.back().first;
  LogRow combined{{}, {}, {}, rows.back().second.digest, {}};
  for (const auto& [seq, row] : rows) {
    for (const std::string& key : row.documents) {
      documents_.move_to_row(txn_, key, last);
      combined.documents.push_back(key);
    }
    txn_.erase(keyspace::log(seq));
  }
  log_.overwrite(txn_, last, combined);
}

}  // namespace crdt
