#include "node/admin/revocation.h"

#include <algorithm>
#include <string>

#include "crdt/base/hash64.h"
#include "crdt/base/planted.h"
#include "crdt/codec/codec.h"
#include "slack/text/typed_text.h"

namespace node {

// A record of a revocation holds the context of a document, and peers take it however many writers
// a member invents: each is two varints.
static_assert(crdt::Document::kBytesMax / crdt::Document::kEntryBytes * 20 <
              crdt::kRecordValueBytesMax);

crdt::Record revocation(std::string_view name, const crdt::VersionVector& known) {
  const crdt::Bytes value = crdt::encode(known);
  const crdt::Bytes hash = crdt::to_hex(crdt::big_endian(crdt::hash64(value)));
  return {crdt::record_key(kRevocationKind, std::string(name) + "/" + hash), value};
}

bool Revocations::knew(const crdt::Dot& dot) const {
  return sound && std::all_of(words.begin(), words.end(), [&](const crdt::Record& word) {
           if (word.key.find('/') == word.key.npos) return true;
           const auto known = crdt::decode_version_vector(word.value);
           return known && known->covers(dot);
         });
}

Revocations revocations_of(crdt::Repository& repository, std::string_view name) {
  Revocations found;
  if (!slack::is_name(name)) return found;
  for (const crdt::Bug bug : {crdt::Bug::kRevokedGrantedAgain, crdt::Bug::kRevocationPurged}) {
    if (crdt::planted(bug)) return found;
  }
  const crdt::Bytes former = crdt::record_key(kRevocationKind, name);
  const auto first = repository.record(former);
  if (first && *first) found.words.push_back({former, **first});
  const auto scanned = repository.scan_records(former + "/", [&](auto key, auto value) {
    found.words.push_back({crdt::Bytes(key), crdt::Bytes(value)});
    return true;
  });
  found.sound = first && scanned;
  return found;
}

}  // namespace node
