#include "simulation/check/cursor_coverage.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/records.h"

namespace simulation {
namespace {

// The documents and records that the checked rows name and that still exist.
struct Referenced {
  // The vector is empty if the document changed again after the cursor.
  std::map<std::string, crdt::VersionVector> documents;
  // Only those that the holder lacks.
  std::map<crdt::Bytes, std::optional<crdt::RecordOrigin>> records;
  bool readable = true;
};

// The holder nearly always has all the records, so their values rarely need to be read.
Referenced referenced_below(node::Store& store, const crdt::Cursor& cursor, CheckedRows& rows,
                            crdt::Transaction& holder) {
  Referenced referenced;
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  referenced.readable = repository.open().has_value();
  const std::uint64_t end = repository.usable(cursor);
  const std::uint64_t after = rows.seen > 0 ? rows.seen : end - std::min(end, rows.newest);
  const auto read = repository.scan_log(after, [&](std::uint64_t seq, const crdt::LogRow& row) {
    if (seq > end) return false;
    for (const std::string& key : row.documents) referenced.documents.try_emplace(key);
    for (const crdt::Bytes& key : row.records) {
      if (!holder.get(crdt::keyspace::record(key))) referenced.records.try_emplace(key);
    }
    return true;
  });
  referenced.readable = referenced.readable && read.has_value();
  if (referenced.readable) rows.seen = std::max(after, end);
  for (auto& [key, version] : referenced.documents) {
    const auto last = repository.last_touched(key);
    const auto held = repository.version(key);
    referenced.readable = referenced.readable && last && held;
    if (last && held && *last <= end) version = *held;
  }
  for (auto at = referenced.records.begin(); at != referenced.records.end();) {
    const auto record = repository.record(at->first);
    const bool held = record && *record;
    if (held) at->second = node::origin_of(at->first, **record);
    at = held ? std::next(at) : referenced.records.erase(at);
  }
  store.abort();
  return referenced;
}

}  // namespace

std::optional<std::string> missing_below_cursor(node::Store& holder, node::Store& other,
                                                const gossip::PublicKey& key, CheckedRows& rows) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  const bool readable = repository.open().has_value();
  const crdt::Cursor cursor = repository.cursors().peer(gossip::view_of(key.bytes));
  std::optional<std::string> missing;
  if (readable && cursor.seq > 0) {
    const Referenced referenced = referenced_below(other, cursor, rows, txn);
    for (const auto& [document, version] : referenced.documents) {
      const auto held = repository.version(document);
      if (!held || missing || !referenced.readable) continue;
      if (held->empty() || !held->covers(version)) missing = "document " + document;
    }
    for (const auto& [record, origin] : referenced.records) {
      const auto held = repository.record(record);
      const bool purged = origin && repository.cutoff().has_expired(*origin);
      if (held && !*held && !purged && !missing && referenced.readable) missing = "a record";
    }
  }
  holder.abort();
  if (missing) *missing += " below row " + std::to_string(cursor.seq);
  return missing;
}

}  // namespace simulation
