// The settings of a Peer.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/codec/compact_names.h"
#include "crdt/document/record.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/signing_keys.h"
#include "gossip/protocol/features.h"

namespace gossip {

struct PeerConfig {
  std::string name;
  std::string address;   // "host:port" to dial.
  PublicKey public_key;  // The peer's identity. A link that proves another key is closed.
};

struct Config {
  std::string cluster;   // Part of the handshake, so peers of different clusters never link.
  PrivateKey identity;   // This node's static key.
  std::string software;  // This node's release. Other peers show it to operators.
  // The statically configured peers, at most kPeersMax. A roster entry overrides a peer listed
  // here, also if it removes the peer.
  std::vector<PeerConfig> peers;

  // Addresses ("host:port") to try while a member is unreachable. Any member may answer at one of
  // them, and is authenticated by its key as usual.
  std::vector<std::string> seeds;

  // Where this peer listens. Announced to peers that use seeds if `address` is empty.
  std::string listen;

  // The keys that may add and remove members (gossip/roster/roster.h). If empty, `peers` lists all
  // members.
  std::set<VerifyKey> operators;

  // The roster entries that this node was set up with, including its own.
  std::vector<crdt::Record> roster;

  // This node's task-number suffix, announced so that peers can detect a duplicate. The roster's
  // suffix takes precedence.
  char suffix = 0;

  // This node's retention period in days, announced to peers. 0 is not announced.
  std::uint16_t keep_days = 0;

  // The fingerprint of the Slack signing secret (gossip/crypto/secret_fingerprint.h), announced so
  // that peers can detect a mismatch. 0 is not announced.
  std::uint64_t signing_fingerprint = 0;

  // Announced to peers, so that they assign this node only work that it can do.
  FeatureVersions features;

  // A peer that announces less gets no link, whichever side dials.
  MinimumVersion minimum_version;

  // The address at which peers dial this node. If it differs from the roster, the node signs a new
  // entry. Empty leaves the roster unchanged.
  std::string address;

  // The secret that all members share. The keys for join connections and for encrypting stored
  // secrets derive from it. Without it, this node admits no joiner.
  std::optional<PreSharedKey> cluster_secret;

  // Further secrets that a joiner receives once it is admitted. Opaque to gossip.
  crdt::Bytes member_secrets;

  // How often this node has started, including this time, according to its store. It determines the
  // SWIM incarnation, so that a later start supersedes an earlier one.
  std::uint64_t starts = 1;

  // The backoff for dialling a lost peer starts at redial_min and doubles up to redial_max. The
  // maximum is short, so that a restarted peer is found before an operator notices.
  std::chrono::milliseconds redial_min{100};
  std::chrono::milliseconds redial_max{2000};

  // Delay before changes from other peers are offered by name. Many changes then share an offer,
  // and a peer that got them from their source does not get them twice. A peer that loses its link
  // to the source gets the offer at once. With more than PeerLimits::kOffersAtOnce links, most
  // offers come later. Must be far above a link's latency.
  std::chrono::milliseconds offer_after{2000};

  // Log rows per offer, which makes a few tens of KB. At least 1. The simulator lowers it, so that
  // the scan of a short log takes several offers.
  std::size_t offer_rows_max = 512;

  // Size of the name dictionary for pushes (crdt/codec/compact_names.h). At least 1. The simulator
  // lowers it, so that names are evicted.
  std::uint32_t name_slots = crdt::kNameSlots;

  // Set reconciliation (gossip/sync/reconciliation.h) runs only if both peers have this many
  // documents and records. With fewer, a scan is as cheap. At least 1.
  std::size_t reconciliation_items_min = 1'000;
  // Names that set reconciliation compares at a time, at about 80 bytes of memory each. The default
  // covers 100,000 channels with a single sketch. At least 1.
  std::size_t reconciliation_part_max = 131'072;

  // How long Pushed and Linked messages may wait for another frame to the same peer. This helps if
  // frames cost more than bytes. Replies that wait for acknowledgements (node::ReplicaConfig) are
  // delayed too, so use 0 when serving users. Must be below ping_after, or the peer sends pings.
  std::chrono::milliseconds ack_delay{0};

  // How long an out-of-order push waits for its dependencies before a scan fetches both. Must be
  // above a link's worst latency.
  std::chrono::milliseconds push_buffer_timeout{100};

  // A link is pinged if a request gets no response for this long, and closed after twice this time.
  // This setting sends no pings on an idle link to a peer that runs SWIM.
  std::chrono::milliseconds ping_after{2000};

  // The scrub reads the whole store to detect corruption. It first runs scrub_after after the
  // start, when the node is less busy, and then at intervals of scrub_every.
  std::chrono::milliseconds scrub_after{std::chrono::minutes(5)};
  std::chrono::milliseconds scrub_every{std::chrono::hours(24)};

  // Interval between anti-entropy checks (gossip/sync/anti_entropy_checker.h) with each linked peer
  // that has a greater key. A check of equal stores takes about twenty bytes.
  std::chrono::milliseconds anti_entropy_every{std::chrono::hours(1)};

  // A peer can report writes of this epoch that are missing here. That indicates a VM snapshot
  // rollback, and starts a new epoch. Every epoch adds an entry to the version vectors of the
  // documents that it writes, so an epoch younger than this rejects such reports. A faulty peer can
  // thus cause at most one new epoch in this time.
  std::chrono::milliseconds epoch_age_min{std::chrono::minutes(1)};

  // Interval between SWIM probes (gossip/swim/membership.h). Probes are nearly all of an idle
  // peer's traffic.
  std::chrono::milliseconds probe_every{800};

  // The largest full mesh, including this node. In a full mesh, a change takes one hop. A larger
  // cluster is sparse, and changes follow a tree (gossip/swim/overlay.h). A mesh of 100 would need
  // 10,000 messages per change, because all pairs exchange offers.
  std::size_t mesh_max = 32;

  // Limits input. The largest simulated cluster had 1,000 members.
  static constexpr std::size_t kPeersMax = 1'024;
};

}  // namespace gossip
