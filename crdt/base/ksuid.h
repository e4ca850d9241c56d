// KSUIDs: identifiers that sort by their creation time. See segmentio/ksuid, README.
//
// A KSUID has 20 bytes: the seconds since kKsuidEpochSeconds (4 bytes, big-endian) and a payload.
// The payload here is a RequestId, so all peers that handle a request compute the same KSUID. Times
// are clamped to the range from May 2014 to 2150.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "crdt/base/result.h"

namespace crdt {

inline constexpr std::int64_t kKsuidEpochSeconds = 1'400'000'000;  // Fixed by the KSUID format.
inline constexpr std::size_t kKsuidBytes = 20;

struct Ksuid {
  std::uint32_t seconds = 0;  // Since kKsuidEpochSeconds.
  RequestId payload;

  auto operator<=>(const Ksuid&) const = default;
};

[[nodiscard]] Ksuid ksuid_at(WallTime time, const RequestId& payload);
[[nodiscard]] WallTime time_of(const Ksuid& id);

[[nodiscard]] Bytes to_bytes(const Ksuid& id);
[[nodiscard]] Result<Ksuid> ksuid_from_bytes(BytesView bytes);

}  // namespace crdt
