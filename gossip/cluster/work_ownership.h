// Decides which background work this node owns, by rendezvous hashing over the ready members.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/local_node.h"
#include "gossip/swim/owner_selection.h"
#include "gossip/swim/readiness.h"

namespace gossip {

class WorkOwnership {
 public:
  WorkOwnership(const LocalNode& self, const PeerTable& peers, const FailureDetector& detector)
      : self_(self), peers_(peers), detector_(detector) {}

  void set_may_own_work(bool may_own_work) { may_own_work_ = may_own_work; }

  // `eligible` means that this node is a full member and its store awaits no data. Returns
  // whether the node should announce that it is ready.
  [[nodiscard]] bool update(crdt::Instant now, bool eligible);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return readiness_.wake_at(); }

  // Peer documents the methods of the same names.
  [[nodiscard]] bool owns(std::string_view key, std::string_view feature) const;
  [[nodiscard]] OwnerRank owner_rank(std::string_view key, std::string_view feature) const;
  [[nodiscard]] OwnerRank live_rank(std::string_view key, std::string_view feature) const;
  [[nodiscard]] bool has_substitute() const;
  [[nodiscard]] bool some_member_runs(std::string_view feature, std::uint16_t version) const;
  [[nodiscard]] std::uint64_t takeovers() const { return takeovers_; }

 private:
  enum class Among { kReady, kLive };

  // A link may have closed earlier in this batch, after readiness was last updated.
  [[nodiscard]] bool working() const { return readiness_.working() && caught_up(); }
  [[nodiscard]] bool is_live(const MemberId& id, const RemoteMember& member) const;
  [[nodiscard]] bool is_candidate(const MemberId& id, const RemoteMember& member) const {
    return member.ready && is_live(id, member);
  }
  // Returns the members, including this node, that qualify for the feature's work.
  [[nodiscard]] std::vector<MemberId> candidates(std::string_view feature, Among among) const;
  // Whether every live neighbor has been scanned to the end of its log.
  [[nodiscard]] bool caught_up() const;

  const LocalNode& self_;
  const PeerTable& peers_;
  const FailureDetector& detector_;
  bool may_own_work_ = true;
  bool eligible_ = false;  // At the previous update().
  Readiness readiness_;
  bool was_ready_ = false;         // This node has been ready at some time since it started.
  std::set<MemberId> candidates_;  // The other candidates at the previous update().
  std::uint64_t takeovers_ = 0;
};

}  // namespace gossip
