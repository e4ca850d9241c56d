// Chooses the member to probe in each period.
//
// Urgent members come first. Otherwise the choice alternates between this node's successor on a
// ring, so that every member is probed at least every two periods, and the next member of a random
// permutation, which is shuffled again for each pass.
#pragma once

#include <optional>
#include <vector>

#include "crdt/base/rng.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/member_table.h"

namespace gossip {

class ProbeOrder {
 public:
  ProbeOrder(const MemberTable& table, crdt::Rng& rng) : table_(table), rng_(rng) {}

  // Ends the current pass. Call it after adding a member, so that the next pass includes it.
  void restart();
  // Gives priority to a member that has lost its link or needs a confirmation.
  void add_urgent(MemberId id) { urgent_.push_back(id); }
  void remove(MemberId id) { std::erase(urgent_, id); }
  [[nodiscard]] bool has_urgent() const { return !urgent_.empty(); }

  // Returns nullopt if no member can be probed.
  [[nodiscard]] std::optional<MemberId> next();

 private:
  std::optional<MemberId> take_urgent();
  [[nodiscard]] std::optional<MemberId> successor() const;
  std::optional<MemberId> next_in_permutation();

  const MemberTable& table_;
  crdt::Rng& rng_;
  std::vector<MemberId> urgent_;
  std::vector<MemberId> permutation_;
  std::size_t position_ = 0;  // The next index in `permutation_`.
  bool successors_turn_ = false;
};

}  // namespace gossip
