// KSUIDs: identifiers that sort by their creation time. See segmentio/ksuid, README and base62.go.
//
// A KSUID has 20 bytes: the seconds since kKsuidEpochSeconds (4 bytes, big-endian) and a payload.
// The payload here is a RequestId, so all peers that handle a request compute the same KSUID. The
// text form has 27 base-62 digits (0-9A-Za-z) and sorts like the bytes. Times are clamped to the
// range from May 2014 to 2150.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "crdt/base/result.h"

namespace crdt {

inline constexpr std::int64_t kKsuidEpochSeconds = 1'400'000'000;  // Fixed by the KSUID format.
inline constexpr std::size_t kKsuidBytes = 20;
inline constexpr std::size_t kKsuidTextBytes = 27;  // 62^27 is the first power above 256^20.

struct Ksuid {
  std::uint32_t seconds = 0;  // Since kKsuidEpochSeconds.
  RequestId payload;

  auto operator<=>(const Ksuid&) const = default;
};

[[nodiscard]] Ksuid ksuid_at(WallTime time, const RequestId& payload);
[[nodiscard]] WallTime time_of(const Ksuid& id);

[[nodiscard]] Bytes to_bytes(const Ksuid& id);
[[nodiscard]] Result<Ksuid> ksuid_from_bytes(BytesView bytes);

[[nodiscard]] std::string to_string(const Ksuid& id);
[[nodiscard]] Result<Ksuid> parse_ksuid(std::string_view text);

}  // namespace crdt
