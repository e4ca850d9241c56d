#include "crdt/base/ksuid.h"

#include <algorithm>
#include <limits>

namespace crdt {

Ksuid ksuid_at(WallTime time, const RequestId& payload) {
  const auto since_unix = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
  constexpr std::int64_t kMost = std::numeric_limits<std::uint32_t>::max();
  const std::int64_t seconds = std::clamp<std::int64_t>(since_unix - kKsuidEpochSeconds, 0, kMost);
  return {static_cast<std::uint32_t>(seconds), payload};
}

WallTime time_of(const Ksuid& id) {
  return WallTime(std::chrono::seconds(kKsuidEpochSeconds + id.seconds));
}

Bytes to_bytes(const Ksuid& id) {
  return big_endian(id.seconds).substr(4) + big_endian(id.payload.high) +
         big_endian(id.payload.low);
}

Result<Ksuid> ksuid_from_bytes(BytesView bytes) {
  if (bytes.size() != kKsuidBytes) return Error("a KSUID has 20 bytes");
  const std::uint64_t seconds = from_big_endian(Bytes(4, '\0') + Bytes(bytes.substr(0, 4)));
  return Ksuid{static_cast<std::uint32_t>(seconds),
               {from_big_endian(bytes.substr(4, 8)), from_big_endian(bytes.substr(12, 8))}};
}

}  // namespace crdt
