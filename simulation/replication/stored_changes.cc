#include "simulation/replication/stored_changes.h"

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

bool is_unreliable(const AffectedDocuments& affected, const std::string& document) {
  return affected.corrupted.contains(document) || affected.forked.contains(document);
}

// A store rightly lacks a record that has expired.
bool lacks_record(crdt::Repository& holder, const crdt::Bytes& key,
                  const std::optional<crdt::RecordOrigin>& origin) {
  const auto held = holder.record(key);
  return held && !*held && !(origin && holder.cutoff().has_expired(*origin));
}

}  // namespace

Lookup look_up_change(node::Store& holder, const crdt::Change& change,
                      const AffectedDocuments& affected) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  Lookup lookup;
  for (const crdt::DocumentDelta& part : change.deltas) {
    if (is_unreliable(affected, part.key)) {
      lookup.complete = false;
      continue;
    }
    const auto held = repository.version(part.key);
    if (!held || !held->covers(part.delta.advance)) lookup.missing = "document " + part.key;
  }
  for (const crdt::Record& record : change.records) {
    if (lookup.missing || txn.get(crdt::keyspace::record(record.key))) continue;
    if (!affected.forked.empty() || !repository.open()) {
      lookup.complete = false;
    } else if (lacks_record(repository, record.key, node::origin_of(record.key, record.value))) {
      lookup.missing = "record " + crdt::to_hex(record.key);
    }
  }
  holder.abort();
  return lookup;
}

Lookup look_up_log(node::Store& holder, node::Store& other, const LogClaim& claim,
                   CheckedRows& rows, const AffectedDocuments& affected) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  const Referenced referenced = referenced_below(other, claim.position, rows, txn);
  Lookup lookup{.missing = {}, .complete = referenced.readable};
  for (const auto& [document, version] : referenced.documents) {
    if (claim.scanning && version.empty()) continue;
    const auto held = repository.version(document);
    if (!held || is_unreliable(affected, document)) {
      lookup.complete = false;
    } else if (held->empty() || !held->covers(version)) {
      lookup.missing = "document " + document;
    }
  }
  if (!lookup.missing && !referenced.records.empty()) {
    const bool comparable = affected.forked.empty() && repository.open();
    lookup.complete = lookup.complete && comparable;
    for (const auto& [key, origin] : referenced.records) {
      if (comparable && lacks_record(repository, key, origin)) {
        lookup.missing = "record " + crdt::to_hex(key);
      }
    }
  }
  holder.abort();
  if (lookup.missing) *lookup.missing += " below row " + std::to_string(claim.position.seq);
  return lookup;
}

}  // namespace simulation
