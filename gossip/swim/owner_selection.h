// Duty: who of the members does what must be done once: rendezvous hashing.
//
// Shape    every member computes it for itself. Views that differ name two owners, or none, for as
//          long as they do: what is done on duty must bear that.
// Laws     in one view each key has one owner. A member that comes takes keys only for itself; one
//          that goes leaves the keys of others where they are.
// Source   Thaler, Ravishankar 1998: highest random weight.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "gossip/protocol/member.h"
#include "gossip/swim/feature_directory.h"

namespace gossip {

// Of `members`, the owner of `key`; nothing where there are none. Their order does not matter.
[[nodiscard]] std::optional<MemberId> owner_of(std::string_view key,
                                               const std::vector<MemberId>& members);

// Returns how many of `members` would own `key` before `member`, or all if it is not one of them.
[[nodiscard]] std::size_t members_before(std::string_view key, const std::vector<MemberId>& members,
                                         MemberId member);

struct OwnerRank {
  std::size_t index = 0;  // From members_before().
  std::size_t count = 1;  // The candidates.
  bool working = false;   // Whether this node is ready to own work.
};

// What a member must run to own a piece of work. By default every member qualifies.
struct Requirement {
  std::string_view feature;
  // Releases that announce no features do this work too, and choose its owner among all members.
  bool predates_announcements = false;
};

// Returns the members that run the highest version of the required feature. If the work predates
// announcements and some member announces nothing, returns all members, as that member would.
[[nodiscard]] std::vector<MemberId> qualified(std::vector<MemberId> members,
                                              const FeatureDirectory& features,
                                              const Requirement& required);

}  // namespace gossip
