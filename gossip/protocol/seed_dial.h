// Tags an entry of Output::dials as a seed dial: an attempt to find any member at an address.
//
// The transport connects to every IP address of the host and reports each result under the tagged
// address. A seed dial therefore has any number of results, and none can be mistaken for the result
// of an ordinary dial to the same address.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace gossip {

// No valid "host:port" contains a slash.
inline constexpr std::string_view kSeedDialPrefix = "seed/";

[[nodiscard]] inline std::string seed_dial(std::string_view address) {
  return std::string(kSeedDialPrefix).append(address);
}

// Returns the "host:port" of a seed dial, or nothing for an ordinary dial.
[[nodiscard]] inline std::optional<std::string> seed_of_dial(std::string_view dial) {
  if (!dial.starts_with(kSeedDialPrefix)) return std::nullopt;
  return std::string(dial.substr(kSeedDialPrefix.size()));
}

}  // namespace gossip
