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

std::optional<std::string> missing_of_change(node::Store& holder, const crdt::Change& change,
                                             const AffectedDocuments& affected) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  std::optional<std::string> missing;
  for (const crdt::DocumentDelta& part : change.deltas) {
    if (is_unreliable(affected, part.key)) continue;
    const auto held = repository.version(part.key);
    if (!held || !held->covers(part.delta.advance)) missing = "document " + part.key;
  }
  for (const crdt::Record& record : change.records) {
    if (missing || !affected.forked.empty() || txn.get(crdt::keyspace::record(record.key)))
      continue;
    const auto origin = node::origin_of(record.key, record.value);
    if (repository.open() && lacks_record(repository, record.key, origin)) {
      missing = "record " + crdt::to_hex(record.key);
    }
  }
  holder.abort();
  return missing;
}

std::optional<std::string> missing_of_log(node::Store& holder, node::Store& other,
                                          const LogClaim& claim, CheckedRows& rows,
                                          const AffectedDocuments& affected) {
  crdt::Repository repository({}, node::origin_of);
  crdt::Transaction& txn = holder.begin();
  repository.use(txn);
  const Referenced referenced = referenced_below(other, claim.position, rows, txn);
  std::optional<std::string> missing;
  for (const auto& [document, version] : referenced.documents) {
    if (is_unreliable(affected, document) || (claim.scanning && version.empty())) continue;
    const auto held = repository.version(document);
    if (held && (held->empty() || !held->covers(version))) missing = "document " + document;
  }
  if (!missing && !referenced.records.empty() && affected.forked.empty() && repository.open()) {
    for (const auto& [key, origin] : referenced.records) {
      if (lacks_record(repository, key, origin)) missing = "record " + crdt::to_hex(key);
    }
  }
  holder.abort();
  if (!missing || !referenced.readable) return std::nullopt;
  return *missing + " below row " + std::to_string(claim.position.seq);
}

}  // namespace simulation
