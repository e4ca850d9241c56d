// The state that the SWIM components share: what this node believes about itself and each member.
//
// Only add() and remove() change the set of members. A dead member stays in the table, and updates
// about unknown members are ignored. Code outside gossip/swim gets only a const reference.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/feature_directory.h"
#include "gossip/swim/suspicion.h"

namespace gossip {

// This node.
struct LocalMember {
  MemberId id;
  std::uint64_t incarnation = 0;
  bool ready = false;   // It is ready to own work.
  bool sparse = false;  // It links with only some members, and learns of the others from updates.
};

// Another member. Change `incarnation`, `state` and `linked` only through the MemberTable.
struct RemoteMember {
  std::uint64_t incarnation = 0;        // 0 until something is known about it.
  Liveness state = Liveness::kSuspect;  // A new member is neither relied on nor given up.
  crdt::Instant since;                  // When `state` last changed.
  bool linked = false;
  bool heard_on_link = false;  // It has sent a message on its current link.
  bool ready = false;          // As announced on its link or, in a sparse cluster, in updates.
  // Its incarnation rose by more than kJumpMax when it linked. Updates about it are not relayed,
  // because other members would regard them as protocol violations.
  bool jumped = false;
};

class MemberTable {
 public:
  // The largest credible increase of an incarnation. It equals a million unnoticed restarts.
  static constexpr std::uint64_t kJumpMax = 1 << 30;

  using Members = std::map<MemberId, RemoteMember>;
  using Suspicions = std::map<MemberId, Suspicion>;

  explicit MemberTable(const LocalMember& self) : self_(self) {}

  [[nodiscard]] const LocalMember& self() const { return self_; }
  [[nodiscard]] LocalMember& self() { return self_; }
  [[nodiscard]] const Members& all() const { return members_; }
  [[nodiscard]] const RemoteMember* find(MemberId id) const;
  [[nodiscard]] RemoteMember* find(MemberId id);
  [[nodiscard]] const FeatureDirectory& features() const { return features_; }
  [[nodiscard]] FeatureDirectory& features() { return features_; }
  // The running suspicions. set_state() erases one when its member is no longer suspect.
  [[nodiscard]] const Suspicions& suspicions() const { return suspicions_; }
  [[nodiscard]] Suspicions& suspicions() { return suspicions_; }

  // Returns false if `id` is this node or already a member.
  bool add(crdt::Instant now, MemberId id);
  // These REQUIRE that `id` is a member.
  void remove(MemberId id);
  void set_linked(MemberId id, bool linked);
  void set_state(crdt::Instant now, MemberId id, std::uint64_t incarnation, Liveness state);

  // Whether the member has a known incarnation and is not dead.
  [[nodiscard]] bool probeable(MemberId id) const;
  [[nodiscard]] std::size_t linked_count() const { return linked_count_; }
  // Draws up to `count` live, linked members other than `except`.
  [[nodiscard]] std::vector<MemberId> draw_linked(crdt::Rng& rng, std::size_t count,
                                                  MemberId except) const;

  // Returns the current state of `id` as an update. REQUIRES that it is a member or this node.
  [[nodiscard]] MembershipUpdate update_about(MemberId id) const;
  // Digest of the incarnations and states of all members, including this node.
  [[nodiscard]] std::uint32_t digest() const;

  // Describes the calls of set_state().
  struct Revision {
    std::uint64_t count = 0;
    crdt::Instant last_at;
  };
  [[nodiscard]] const Revision& revision() const { return revision_; }
  // Returns the members whose `state` has changed since the last call.
  [[nodiscard]] std::vector<MemberId> take_changed() { return std::exchange(changed_, {}); }

 private:
  LocalMember self_;
  Members members_;
  Suspicions suspicions_;
  FeatureDirectory features_;
  std::size_t linked_count_ = 0;
  std::uint64_t digest_ = 0;  // The XOR of the other members' hashes.
  Revision revision_;
  std::vector<MemberId> changed_;
};

}  // namespace gossip
