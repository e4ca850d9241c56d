// The messages of the SWIM failure detector (gossip/swim/membership.h).
//
// An incarnation number versions a member's state. Only the member itself raises it: at every start
// and whenever it refutes a suspicion. Of two updates about one member, the one with the greater
// incarnation wins. At equal incarnations, dead overrides suspect, which overrides alive.
// Incarnation 0 means that nothing is known about the member.
#pragma once

#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/features.h"

namespace gossip {

// The first eight bytes of a member's public key.
struct MemberId {
  std::uint64_t value = 0;

  auto operator<=>(const MemberId&) const = default;
};

[[nodiscard]] MemberId member_of(const PublicKey& key);

// At equal incarnations, a later enumerator overrides an earlier one.
enum class Liveness : std::uint8_t { kAlive, kSuspect, kDead };

[[nodiscard]] std::string_view name_of(Liveness state);  // "alive", "suspect", "dead".

// A statement about one member, which peers relay to each other.
struct MembershipUpdate {
  MemberId member;
  std::uint64_t incarnation = 0;
  Liveness state = Liveness::kAlive;
  MemberId by;  // The member that observed this state.
  // The member is ready to own work. Set only in sparse clusters.
  bool ready = false;
  // Relayed in sparse clusters only. Empty if the sender does not know them.
  FeatureVersions features{};

  bool operator==(const MembershipUpdate&) const = default;
};

enum class SwimKind : std::uint8_t {
  kProbe,     // Asks whether the receiver is alive. The reply is kAck.
  kAck,       // The sender is alive or, in reply to kProbeFor, the target is.
  kProbeFor,  // Asks the receiver to probe `target`. The reply is kAck or kNack.
  kNack,      // The sender is alive, but the target has not answered it.
  kUpdates,   // Carries only updates.
  kView,  // Carries the sender's state of every member. The receiver replies with any newer state.
};

// One message between two linked members. Every message also carries the sender's own state.
struct Swim {
  SwimKind kind = SwimKind::kUpdates;
  std::uint32_t number = 0;       // Identifies the probe. The requester chooses it.
  MemberId target;                // The member to probe, for kProbeFor.
  std::uint64_t incarnation = 0;  // The sender's incarnation.
  bool ready = false;             // The sender is ready to own work.
  std::uint32_t view = 0;         // Digest of the sender's state of all members.
  std::vector<MembershipUpdate> updates;
  // Digest of the features that the sender knows of all members. 0 outside sparse clusters.
  std::uint32_t feature_view = 0;
  std::uint64_t clock_ms = 0;  // The sender's wall clock as Unix time. 0 if it was not sent.

  bool operator==(const Swim&) const = default;
};

}  // namespace gossip
