// JoinRefusal: what a sponsor's no means for whoever wants to join.
#pragma once

#include <string_view>

#include "gossip/roster/join.h"

namespace gossip {

// How a refusal ends that is this sponsor's alone: it is not fit to let anybody in now.
inline constexpr std::string_view kAskAnother = "; ask another one";

// Parts of other refusals. The simulator's operators recognize a refusal by them.
inline constexpr std::string_view kAlreadyMember = "this peer is already a member";
inline constexpr std::string_view kKeyRemoved = "this peer's key was permanently removed";
inline constexpr std::string_view kNameTaken = " already exists; choose another --name";

// Whether the token's next sponsor is to be asked. Any other refusal is the cluster's, and each
// further sponsor that has not heard why could only let two nodes in with one token.
[[nodiscard]] inline bool should_try_next_sponsor(const JoinAnswer& answer) {
  return answer.refusal.ends_with(kAskAnother);
}

}  // namespace gossip
