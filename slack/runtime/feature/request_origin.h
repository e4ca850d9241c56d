// Who has asked for a change, and when.
#pragma once

#include <chrono>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"

namespace slack {

// How far a request's time can be from the clock of the peer that accepts it. This is Slack's rule
// for signatures. It also bounds how late a captured request can be replayed.
inline constexpr std::chrono::seconds kSignatureAgeMax{300};

// Identifies a request that may change data.
struct RequestOrigin {
  crdt::RequestId id;        // The same for every delivery of the request.
  std::string_view user;     // Empty for an event.
  crdt::WallTime signed_at;  // When it was sent.
};

}  // namespace slack
