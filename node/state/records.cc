#include "node/state/records.h"

#include <algorithm>
#include <chrono>
#include <tuple>

#include "crdt/base/byte_io.h"
#include "crdt/base/ksuid.h"
#include "crdt/repository/keyspace.h"
#include "crdt/types/idempotency.h"

namespace node {
namespace {

constexpr std::size_t kNumbersBytes = 20;  // Two lengths below 2 MiB, a time and a document id.

crdt::Bytes request_key(crdt::ReplicaId handler, crdt::BytesView event) {
  crdt::ByteWriter key;
  key.reserve(1 + sizeof handler.value + event.size());
  return key.byte(kRequestKind).number(handler.value).bytes(event).take();
}

// Reads the fields after the answer and the detail. Old records have none, and get time zero.
crdt::RecordOrigin read_origin(crdt::ByteReader& in) {
  crdt::RecordOrigin origin;
  if (in.left() == 0) return origin;
  // Beyond any real date, and fits in a WallTime.
  constexpr std::uint64_t kSecondsMax = 1ull << 40;
  origin.made = crdt::WallTime(std::chrono::seconds(std::min(in.varint(), kSecondsMax)));
  origin.document = in.number();
  return origin;
}

std::optional<crdt::RecordOrigin> origin_of_timeline(crdt::BytesView key) {
  if (key.size() < 2 + crdt::kKsuidBytes) return std::nullopt;
  const std::size_t document = key.size() - 2 - crdt::kKsuidBytes;  // The document key's length.
  const auto id = crdt::ksuid_from_bytes(key.substr(key.size() - crdt::kKsuidBytes));
  if (!id || key[1 + document] != '\0') return std::nullopt;
  return crdt::RecordOrigin{crdt::time_of(*id), crdt::document_id(key.substr(1, document))};
}

}  // namespace

crdt::Record timeline_record(std::string_view document_key, crdt::WallTime signed_at,
                             const crdt::RequestId& id, crdt::Bytes entry) {
  return {slack::timeline_key(document_key, signed_at, id), std::move(entry)};
}

crdt::Record request_record(crdt::ReplicaId handler, std::uint64_t event,
                            const HandledRequest& handled) {
  crdt::ByteWriter out;
  out.reserve(handled.answer.size() + handled.detail.size() + kNumbersBytes);
  out.length_prefixed(handled.answer).length_prefixed(handled.detail);
  const auto made =
      std::chrono::floor<std::chrono::seconds>(handled.origin.made.time_since_epoch());
  if (made.count() > 0) {
    out.varint(static_cast<std::uint64_t>(made.count())).number(handled.origin.document);
  }
  return {request_key(handler, crdt::big_endian(event)), out.take()};
}

std::optional<crdt::RecordOrigin> origin_of(crdt::BytesView key, crdt::BytesView value) {
  if (crdt::kind_of(key) == kTimelineKind) return origin_of_timeline(key);
  if (crdt::kind_of(key) != kRequestKind) return std::nullopt;
  crdt::ByteReader in(value);
  std::ignore = in.length_prefixed();
  std::ignore = in.length_prefixed();
  const crdt::RecordOrigin origin = read_origin(in);
  if (!in.at_end() || origin.made == crdt::WallTime{}) return std::nullopt;
  return origin;
}

crdt::Result<std::optional<HandledRequest>> find_handled_request(crdt::ReadView& repository,
                                                                 const crdt::Document& document,
                                                                 const crdt::RequestId& id) {
  // The record's key is the replica id of the marker's dot, and the event number in its value. A
  // faulty peer can write a malformed marker, which is skipped.
  for (const crdt::Leaf& marker : crdt::markers_of(document, id)) {
    if (marker.value.size() != sizeof(std::uint64_t)) continue;
    const auto value = repository.record(request_key(marker.dot.replica, marker.value));
    if (!value) return value.error();
    if (!*value) continue;
    crdt::ByteReader in(**value);
    HandledRequest handled;
    handled.answer = in.length_prefixed();
    handled.detail = in.length_prefixed();
    handled.origin = read_origin(in);
    if (in.at_end()) return std::optional(std::move(handled));
  }
  return std::optional<HandledRequest>();
}

}  // namespace node
