// Members: what peers say to each other about who is alive.
//
// Shape    an incarnation numbers what a member says of itself. It grows with every start of its
//          process and with every accusation that it refutes; only the member raises it. Of two
//          statements about one member the one with the greater incarnation counts, and of equal
//          ones the graver: dead before suspect before alive.
// Units    0 is no incarnation: the member has not been heard of.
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

// In order of gravity.
enum class Liveness : std::uint8_t { kAlive, kSuspect, kDead };

[[nodiscard]] std::string_view name_of(Liveness state);  // "alive", "suspect", "dead".

// One statement about a member, as it is passed on.
struct MembershipUpdate {
  MemberId member;
  std::uint64_t incarnation = 0;
  Liveness state = Liveness::kAlive;
  MemberId by;  // Whose evidence it is.
  // It takes on duties: said where members hear of most others through third ones.
  bool ready = false;
  // Relayed in sparse clusters only. Empty if the sender does not know them.
  FeatureVersions features{};

  bool operator==(const MembershipUpdate&) const = default;
};

enum class SwimKind : std::uint8_t {
  kProbe,     // "Are you there?" Answered by kAck.
  kAck,       // "I am", or, after kProbeFor, "the target is".
  kProbeFor,  // "Probe `target` for me." Answered by kAck or, while there is time, by kNack.
  kNack,      // "I am there, but the target has not answered me."
  kUpdates,   // Nothing but news.
  kView,      // All that the sender believes, as news. Answered where the receiver knows better.
};

// One message between two linked members. Each carries what its sender says of itself.
struct Swim {
  SwimKind kind = SwimKind::kUpdates;
  std::uint32_t number = 0;       // Of the probe that it belongs to; the asker's.
  MemberId target;                // Of kProbeFor.
  std::uint64_t incarnation = 0;  // The sender's own.
  bool ready = false;             // The sender takes on duties.
  std::uint32_t view = 0;         // A digest of all that the sender believes.
  std::vector<MembershipUpdate> updates;
  // Digest of the features that the sender knows of all members. 0 outside sparse clusters.
  std::uint32_t feature_view = 0;
  std::uint64_t clock_ms = 0;  // The sender's wall clock as Unix time. 0 if it was not sent.

  bool operator==(const Swim&) const = default;
};

}  // namespace gossip
