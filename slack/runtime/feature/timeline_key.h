// The keys of timeline records: the only kind of record that a feature can have expire.
//
// A key is 't', the key of a document, a zero byte and a KSUID. One document's records are
// therefore adjacent and ordered by the second in which they were made.
#pragma once

#include <string_view>

#include "crdt/base/ksuid.h"

namespace slack {

inline constexpr char kTimelineKind = 't';

[[nodiscard]] inline crdt::Bytes timeline_prefix(std::string_view document_key) {
  crdt::Bytes key;
  key.reserve(1 + document_key.size() + 1 + crdt::kKsuidBytes);
  key.append(1, kTimelineKind).append(document_key).append(1, '\0');
  return key;
}

[[nodiscard]] inline crdt::Bytes timeline_key(std::string_view document_key, crdt::WallTime time,
                                              const crdt::RequestId& id) {
  return timeline_prefix(document_key) + crdt::to_bytes(crdt::ksuid_at(time, id));
}

// Returns the document key within a timeline key.
[[nodiscard]] inline std::string_view timeline_document(crdt::BytesView key) {
  return key.substr(1, key.find('\0') - 1);
}

// Returns the second within a timeline key, or the epoch if the key is malformed.
[[nodiscard]] inline crdt::WallTime timeline_time(crdt::BytesView key) {
  const auto id = crdt::ksuid_from_bytes(key.substr(key.find('\0') + 1));
  return id ? crdt::time_of(*id) : crdt::WallTime{};
}

}  // namespace slack
