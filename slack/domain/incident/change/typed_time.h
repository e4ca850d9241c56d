// Turns a time as a user has typed it into an instant.
#pragma once

#include <chrono>

#include "crdt/base/instant.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {

// A time without a day is its last occurrence up to `latest`, and one without a year its last
// up to tomorrow. An empty `offset_at` means UTC.
[[nodiscard]] crdt::WallTime resolve_time(const TypedTime& time, crdt::WallTime now,
                                          crdt::WallTime latest, const OffsetAt& offset_at);

[[nodiscard]] std::chrono::sys_days day_of(const DueDay& due, std::chrono::sys_days today);

}  // namespace slack::incident
