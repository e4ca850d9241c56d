// The value of --since, which is the same for all commands.
#pragma once

#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"

namespace node::cli {

inline constexpr const char* kSinceForms =
    "an age such as 12h or 7d, a date such as 2026-01-31, a time such as 'Mon 4 Jan 09:00', an "
    "RFC 3339 time or Unix seconds";

// An age counts back from `now`.
[[nodiscard]] crdt::Result<crdt::WallTime> parse_since(std::string_view text, crdt::WallTime now);

}  // namespace node::cli
