// Turns a time as a user has typed it into an instant.
#pragma once

#include <chrono>
#include <functional>

#include "crdt/base/instant.h"
#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {

// The offset of a time zone from UTC at an instant.
using OffsetAt = std::function<std::chrono::seconds(crdt::WallTime)>;

// A time without a day is its last occurrence up to `latest`. An empty `offset_at` means UTC.
[[nodiscard]] crdt::WallTime resolve_time(const TypedTime& time, crdt::WallTime now,
                                          crdt::WallTime latest, const OffsetAt& offset_at);

[[nodiscard]] std::chrono::sys_days day_of(const DueDay& due, std::chrono::sys_days today);

}  // namespace slack::incident
