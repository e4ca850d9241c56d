#include "node/admin/revocation.h"

#include <algorithm>
#include <string>

#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/codec/codec.h"
#include "slack/base/text/typed_text.h"

namespace node {

// The version vector of any document fits in a record. An entry is two varints, at most 20 bytes.
static_assert(crdt::Document::kBytesMax / crdt::Document::kEntryBytes * 20 <
              crdt::kRecordValueBytesMax);

crdt::Record revocation_record(std::string_view name, const crdt::VersionVector& known) {
  const crdt::Bytes value = crdt::encode(known);
  const crdt::Bytes hash = crdt::to_hex(crdt::big_endian(crdt::hash64(value)));
  return {crdt::record_key(kRevocationKind, std::string(name) + "/" + hash), value};
}

bool Revocations::all_cover(const crdt::Dot& dot) const {
  return readable && std::all_of(records.begin(), records.end(), [&](const crdt::Record& record) {
           if (!record.key.contains('/')) return true;
           const auto known = crdt::decode_version_vector(record.value);
           return known && known->covers(dot);
         });
}

Revocations revocations_of(crdt::ReadView& repository, std::string_view name) {
  Revocations found;
  if (!slack::is_name(name)) return found;
  for (const crdt::Bug bug : {crdt::Bug::kRevokedGrantedAgain, crdt::Bug::kRevocationPurged}) {
    if (crdt::injected(bug)) return found;
  }
  const crdt::Bytes legacy_key = crdt::record_key(kRevocationKind, name);
  const auto legacy = repository.record(legacy_key);
  if (legacy && *legacy) found.records.push_back({legacy_key, **legacy});
  const auto scanned = repository.scan_records(legacy_key + "/", [&](auto key, auto value) {
    found.records.push_back({crdt::Bytes(key), crdt::Bytes(value)});
    return true;
  });
  found.readable = legacy && scanned;
  return found;
}

}  // namespace node
