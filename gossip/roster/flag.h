// The conflicts between valid roster entries that an operator should resolve.
#pragma once

#include <string>
#include <string_view>

#include "gossip/roster/entry.h"

namespace gossip {

enum class RosterFlag {
  kVersionConflict,  // Two entries of the member's current version differ.
  kSharedToken,
  kSharedName,
  kSharedAddress,
  kSharedSuffix,
  kUnapproved,   // Only a retired operator key admits the node.
  kVoidRemoval,  // Only a retired operator key removes the member.
};

// Returns the stable code for programs, such as "shared-token".
[[nodiscard]] std::string_view code_of(RosterFlag flag);
// Describes the conflict of `member` for an operator.
[[nodiscard]] std::string describe(RosterFlag flag, const Member& member);

}  // namespace gossip
