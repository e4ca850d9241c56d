// Shows and reads times in this machine's zone, which the variable TZ can change.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/text/shown_time.h"

namespace node::cli {

inline constexpr const char* kTimeForms = "'Mon 4 Jan 09:00' or 2027-01-04T09:00:00Z";

// It names the zone only if that is UTC, as on a server far from its reader.
[[nodiscard]] slack::ReaderClock machine_clock();

// These results are safe to print.
// Takes an RFC 3339 time. Any other text is only escaped.
[[nodiscard]] std::string shown_instant(std::string_view instant);
[[nodiscard]] std::string time_at(const nlohmann::json& object, std::string_view key);
// Takes one of a peer's sentences.
[[nodiscard]] std::string shown_sentence(std::string_view text);

// Returns the RFC 3339 time for one that is typed as Muster shows it, or as "2027-01-04 09:00".
// Returns any other text unchanged.
[[nodiscard]] crdt::Result<std::string> typed_instant(std::string_view typed, slack::Tense tense);

}  // namespace node::cli
