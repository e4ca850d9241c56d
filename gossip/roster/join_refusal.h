// Classifies the refusals that a sponsor sends to a joiner.
#pragma once

#include <string_view>

#include "gossip/roster/join.h"

namespace gossip {

// Ends a refusal that applies only to this sponsor, which cannot admit nodes at the moment.
inline constexpr std::string_view kAskAnother = "; ask another one";

// Parts of other refusals. The simulator's operators recognize a refusal by them.
inline constexpr std::string_view kAlreadyMember = "this peer is already a member";
inline constexpr std::string_view kKeyRemoved = "this peer's key was permanently removed";
inline constexpr std::string_view kSignerReplaced =
    "the operator key that signed this token was replaced";
inline constexpr std::string_view kNameTaken = " already exists; choose another --name";

// Returns whether to ask the token's next sponsor. Other refusals apply to the whole cluster. A
// sponsor that does not know their cause yet could admit a second node with the same token.
[[nodiscard]] inline bool should_try_next_sponsor(const JoinAnswer& answer) {
  return answer.refusal.ends_with(kAskAnother);
}

}  // namespace gossip
