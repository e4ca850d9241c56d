// The repair state of corrupt documents and records.
//
// A corrupt document is unreadable while its copies are gathered from the peers. After the repair,
// this store's cursors may claim changes that it skipped in the meantime. The state is therefore
// kept, also across restarts, until every peer has been asked.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/document/version_vector.h"

namespace crdt {

struct CorruptDocument {
  ReplicaId found_in;        // The epoch that detected the corruption.
  bool header_lost = false;  // The version vector is unreadable, so `known` is incomplete.
  bool repaired = false;     // The document has been repaired and is readable.
  VersionVector known;       // The dots that the document is known to have covered.
  std::set<Bytes> answered;  // The peers that have sent their whole copy, or have none.
  Document gathered;         // The merge of the peers' copies. Not stored; empty after the repair.
};

[[nodiscard]] Bytes encode(const CorruptDocument& state);
[[nodiscard]] Result<CorruptDocument> decode_corrupt_document(BytesView bytes);

using CorruptDocuments = std::map<std::string, CorruptDocument>;
// For each record key, the peers that have no intact copy either.
using CorruptRecords = std::map<Bytes, std::set<Bytes>>;

// Totals since the repository was created.
struct CorruptionCounts {
  std::uint64_t found = 0;     // Corrupt documents, records and log rows that were detected.
  std::uint64_t repaired = 0;  // Documents, records and log rows that were repaired.
  std::uint64_t lost = 0;      // Documents and records of which no peer had a complete copy.
};

// A line for the operator's log about corruption or its repair.
struct CorruptionMessage {
  std::string text;
  bool record_lost = false;  // It reports a record of which no peer has an intact copy.
};

}  // namespace crdt
