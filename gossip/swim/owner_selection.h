// Chooses the member that owns a piece of work, by rendezvous hashing (highest random weight:
// Thaler and Ravishankar, 1998).
//
// Each member computes the owner itself. Given the same members, every key has exactly one owner. A
// new member takes keys only for itself, and a member that leaves gives up only its own keys. While
// members' views differ, a key can have two owners or none, and the work must tolerate that.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "gossip/protocol/member.h"
#include "gossip/swim/feature_directory.h"

namespace gossip {

// Returns the owner of `key`, or nullopt if `members` is empty. Their order does not matter.
[[nodiscard]] std::optional<MemberId> owner_of(std::string_view key,
                                               const std::vector<MemberId>& members);

// Returns how many of `members` would own `key` before `member`, or all if it is not one of them.
[[nodiscard]] std::size_t members_before(std::string_view key, const std::vector<MemberId>& members,
                                         MemberId member);

struct OwnerRank {
  std::size_t index = 0;  // From members_before().
  std::size_t count = 1;  // The number of candidates.
  bool working = false;   // Whether this node is ready to own work.
};

// Returns the members that run the highest version of `feature`, or all of them if it is empty.
[[nodiscard]] std::vector<MemberId> qualified(std::vector<MemberId> members,
                                              const FeatureDirectory& features,
                                              std::string_view feature);

}  // namespace gossip
