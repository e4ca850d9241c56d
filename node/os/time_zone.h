// Looks up time zones in the system's database.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/instant.h"

namespace node {

// Returns the offset from UTC of a zone such as "Europe/Berlin", or nothing for an unknown name.
[[nodiscard]] std::optional<std::chrono::seconds> utc_offset_of(const std::string& zone,
                                                                crdt::WallTime time);
// The same for this machine's zone.
[[nodiscard]] std::chrono::seconds machine_utc_offset(crdt::WallTime time);

}  // namespace node
