// Turns what one peer knows of the cluster, of senders and of its own health into trouble.
#pragma once

#include <map>
#include <set>
#include <string>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/features/alerts/self/addresses.h"
#include "slack/runtime/feature/peer_facts.h"

namespace slack::alerts {

// These are no codes of `doctor`.
inline constexpr const char* kDeadPeerCode = "dead-peer";
inline constexpr const char* kLonePeerCode = "lone-peer";
inline constexpr const char* kRefusedSenderCode = "refused-sender";
inline constexpr const char* kRevokedTokenCode = "revoked-token";

// Why a peer withholds its heartbeat. For kNoDelivery, see PagingHealth.
enum class Withheld { kNot, kNoDelivery, kNoAddress };

class TroubleCauses {
 public:
  explicit TroubleCauses(FeatureContext& context) : context_(context) {}

  // Adds to the trouble that paging has found. Call it regularly, and when a link has changed.
  void add_to(Troubles& troubles, const PeerFacts& facts);
  // Whether the peer has been out of reach for longer than a restart takes.
  [[nodiscard]] bool is_lost(const std::string& peer) const;

 private:
  using Sightings = std::map<std::string, crdt::Instant>;

  void add_peers(Troubles& troubles, const PeerFacts& facts);
  void add_findings(Troubles& troubles);

  FeatureContext& context_;
  AddressTroubles addresses_;
  Sightings unreachable_since_;  // By name.
  Sightings found_since_;        // By code.
};

}  // namespace slack::alerts
