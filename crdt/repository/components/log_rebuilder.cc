#include "crdt/repository/components/log_rebuilder.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "crdt/base/hash64.h"

namespace crdt {

LogRebuilder::LogRebuilder(const std::set<std::uint64_t>& corrupt_rows) {
  for (const std::uint64_t seq : corrupt_rows) documents_.try_emplace(seq);
}

void LogRebuilder::add_document(const std::string& key, std::uint64_t seq) {
  if (const auto row = documents_.find(seq); row != documents_.end()) row->second.push_back(key);
}

void LogRebuilder::add_log_row(const LogRow& row) {
  if (documents_.empty()) return;
  for (const Bytes& key : row.records) logged_.push_back(hash64(key));
}

void LogRebuilder::add_record(BytesView key) {
  if (documents_.empty()) return;
  if (!std::exchange(logged_sorted_, true)) std::sort(logged_.begin(), logged_.end());
  if (!std::binary_search(logged_.begin(), logged_.end(), hash64(key))) unlogged_.emplace_back(key);
}

std::vector<std::uint64_t> LogRebuilder::write(Transaction& txn, ChangeLog& log,
                                               const StoreDigest& digest) const {
  constexpr std::size_t kRowRecordsMax = 512;  // Half of what fits in one offer to a peer.
  std::vector<std::uint64_t> rewritten;
  for (const auto& [seq, documents] : documents_) {
    log.overwrite(txn, seq, LogRow{{}, documents, {}, digest, {}});
    rewritten.push_back(seq);
  }
  for (std::size_t at = 0; at < unlogged_.size(); at += kRowRecordsMax) {
    const auto keys =
        std::span(unlogged_).subspan(at, std::min(kRowRecordsMax, unlogged_.size() - at));
    log.append(txn, LogRow{{}, {}, {keys.begin(), keys.end()}, digest, {}});
  }
  return rewritten;
}

}  // namespace crdt
