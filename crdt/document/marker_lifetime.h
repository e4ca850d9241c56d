// How long a document keeps an idempotency marker (crdt/types/idempotency.h).
#pragma once

#include <cstdint>

namespace crdt {

// Slack retries within an hour. Later retries are answered from the request record.
inline constexpr std::int64_t kMarkerLifetimeMicros = 3'600'000'000;

}  // namespace crdt
