// Queues the membership updates that other members may not know yet. Each is sent a limited number
// of times.
//
// The updates that were sent least often go first. The queue holds one update per member, and a new
// one replaces it. See SWIM (Das, Gupta, Motivala 2002), section 4.1.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "gossip/protocol/member.h"

namespace gossip {

class UpdateQueue {
 public:
  // An update is sent this many times log10 of the cluster size, rounded up, as in memberlist. It
  // then misses only a few members in a million.
  static constexpr std::size_t kRetransmitFactor = 4;

  void put(const MembershipUpdate& update) { queued_[update.member] = {update, 0}; }
  void erase(MemberId member) { queued_.erase(member); }
  [[nodiscard]] bool empty() const { return queued_.empty(); }

  // Returns at most `limit` updates for one message. `members` is the cluster size.
  [[nodiscard]] std::vector<MembershipUpdate> take(std::size_t limit, std::size_t members);

 private:
  struct Queued {
    MembershipUpdate update;
    std::size_t transmissions = 0;
  };
  std::map<MemberId, Queued> queued_;
};

}  // namespace gossip
