// Assigns the task-number suffixes 'a' to 'z' to nodes.
//
// A member holds its suffix, and a usable token reserves one. The suffixes of removed members are
// reused last, so that old task labels keep their meaning. Once all 26 are taken, nodes share them.
//
// Tokens that are issued one after another reserve different suffixes, in whatever order the nodes
// join. Tokens from two sides of a network partition may reserve the same one. A sponsor that knows
// the first of those nodes then refuses the second.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "gossip/roster/roster.h"

namespace gossip {

// Returns the suffix with the fewest members and usable tokens. Among those, it prefers the one
// that the fewest removed members had.
[[nodiscard]] char free_suffix(const Roster& roster, crdt::WallTime now);

// Describes the member or the token that holds `suffix`, such as "peer-b". Returns nullopt if the
// suffix is free or all suffixes are taken.
[[nodiscard]] std::optional<std::string> suffix_owner(const Roster& roster, char suffix,
                                                      crdt::WallTime now);

// The same, but ignores tokens. A joiner is refused if this returns a name.
[[nodiscard]] std::optional<std::string> member_with_suffix(const Roster& roster, char suffix);

}  // namespace gossip
