#include "simulation/check/vouched.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/records.h"

namespace simulation {
namespace {

// What the rows that are looked at name, and is still there.
struct Named {
  std::map<std::string, crdt::VersionVector> documents;        // Empty where it has moved on since.
  std::map<crdt::Bytes, std::optional<crdt::Origin>> records;  // Of which the holder has no row.
  bool readable = true;
};

// Nearly always the holder has them all, and then their values need not be read.
Named named_below(node::Store& store, const crdt::Cursor& cursor, RowsBelow& rows,
                  crdt::Transaction& holder) {
  Named named;
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  named.readable = repository.open().has_value();
  const std::uint64_t end = repository.usable(cursor);
  const std::uint64_t after = rows.seen > 0 ? rows.seen : end - std::min(end, rows.newest);
  const auto read = repository.scan_log(after, [&](std::uint64_t seq, const crdt::LogRow& row) {
    if (seq > end) return false;
    for (const std::string& key : row.documents) named.documents.try_emplace(key);
    for (const crdt::Bytes& key : row.records) {
      if (!holder.get(crdt::keyspace::record(key))) named.records.try_emplace(key);
    }
    return true;
  });
  named.readable = named.readable && read.has_value();
  if (named.readable) rows.seen = std::max(after, end);
  for (auto& [key, context] : named.documents) {
    const auto last = repository.last_touched(key);
    const auto held = repository.context(key);
    named.readable = named.readable && last && held;
    if (last && held && *last <= end) context = *held;
  }
  for (auto at = named.records.begin(); at != named.records.end();) {
    const auto record = repository.record(at->first);
    const bool held = record && *record;
    if (held) at->second = node::origin_of(at->first, **record);
    at = held ? std::next(at) : named.records.erase(at);
  }
  store.abort();
  return named;
}

}  // namespace

std::optional<std::string> missing_below_cursor(node::Store& holder, node::Store& other,
                                                const gossip::PublicKey& key, RowsBelow& rows) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  const bool readable = repository.open().has_value();
  const crdt::Cursor cursor = repository.cursor(gossip::view_of(key.bytes));
  std::optional<std::string> missing;
  if (readable && cursor.seq > 0) {
    const Named named = named_below(other, cursor, rows, txn);
    for (const auto& [document, context] : named.documents) {
      const auto held = repository.context(document);
      if (!held || missing || !named.readable) continue;
      if (held->empty() || !held->covers(context)) missing = "document " + document;
    }
    for (const auto& [record, origin] : named.records) {
      const auto held = repository.record(record);
      const bool forgotten = origin && repository.horizon().hides(*origin);
      if (held && !*held && !forgotten && !missing && named.readable) missing = "a record";
    }
  }
  holder.abort();
  if (missing) *missing += " below row " + std::to_string(cursor.seq);
  return missing;
}

}  // namespace simulation
