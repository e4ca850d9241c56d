// The records that a Slack request stores together with its change to a document.
//
// A timeline record has the key 't', the document key, a zero byte and a KSUID. All of its bytes
// derive from the request, so every peer that handles the request writes the same record. Folds
// read these records.
//
// A request record has the key 'q', a replica id and an event number, both 8 bytes big-endian. It
// holds the reply and the old and new values. Each replica that handles the request writes its own,
// and folds ignore them. The key uses the replica's event number instead of the request id, so that
// a busy peer writes adjacent keys. The request's idempotency marker points to the record.
//
// Both kinds name their document and Slack's timestamp in whole seconds, which retention uses
// (crdt/repository/retention_cutoff.h). Request records of earlier releases lack both and never
// expire.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/document/record.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/retention_cutoff.h"
#include "slack/runtime/feature/timeline_key.h"

namespace node {

using slack::kTimelineKind;
inline constexpr char kRequestKind = 'q';

[[nodiscard]] crdt::Record timeline_record(std::string_view document_key, crdt::WallTime signed_at,
                                           const crdt::RequestId& id, crdt::Bytes entry);

// The value of a request record.
struct HandledRequest {
  std::string answer;         // The reply, for slack::reply_again().
  std::string detail;         // What this replica changed.
  crdt::RecordOrigin origin;  // When Slack signed the request, and the document that was changed.

  bool operator==(const HandledRequest&) const = default;
};

[[nodiscard]] crdt::Record request_record(crdt::ReplicaId handler, std::uint64_t event,
                                          const HandledRequest& handled);

// Returns a record's time and document for retention, or nothing if the record never expires.
[[nodiscard]] std::optional<crdt::RecordOrigin> origin_of(crdt::BytesView key,
                                                          crdt::BytesView value);

// Returns the request record of request `id`, if `document` has its idempotency marker and this
// peer has the record. If several replicas handled the request, every peer picks the same record.
[[nodiscard]] crdt::Result<std::optional<HandledRequest>> find_handled_request(
    crdt::ReadView& repository, const crdt::Document& document, const crdt::RequestId& id);

}  // namespace node
