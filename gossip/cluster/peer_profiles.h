// Tracks the settings that peers announce about themselves, and warns about misconfiguration:
// different secrets, two processes that use one key, and a release that is too old.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/message.h"
#include "gossip/protocol/output.h"

namespace gossip {

class PeerProfiles {
 public:
  // How long a duplicate identity stays reported. A displaced process redials within ten seconds.
  static constexpr std::chrono::minutes kDuplicateFor{1};

  PeerProfiles(const LocalNode& self, Output& output)
      : self_(self),
        output_(output),
        signing_fingerprint_(self.config.signing_fingerprint),
        keep_days_(self.config.keep_days) {}

  // This node's own Hello. `head` is the head of its log.
  [[nodiscard]] Hello hello(std::uint64_t head) const;
  // Returns whether either of them changed.
  bool reconfigure(std::uint64_t signing_fingerprint, std::uint16_t keep_days);
  // Fills in the fields of a Linked message for `peer` that concern identities and settings.
  void describe(crdt::Instant now, const PublicKey& peer, Linked& linked) const;

  // Whether `hello` meets Config::minimum_version. Warns when a peer begins to fall short of it.
  [[nodiscard]] bool admits(const PeerConfig& peer, const Hello& hello);
  void on_hello(crdt::Instant now, const PeerConfig& peer, const Hello& hello);
  // The roster assigns task-number suffixes, so they are compared only if `in_roster` is false.
  void warn_about_mismatches(const Link& link, bool in_roster);
  void on_linked(crdt::Instant now, const Link& link, const Linked& linked);

  [[nodiscard]] SecretFingerprints own_secrets() const;
  [[nodiscard]] SecretFingerprints secrets(const PublicKey& peer) const {
    return peers_.get(peer).secrets;
  }
  [[nodiscard]] std::uint16_t keep_days(const PublicKey& peer) const {
    return peers_.get(peer).keep_days;
  }
  // Whether its latest Hello was below Config::minimum_version.
  [[nodiscard]] bool is_too_old(const PublicKey& peer) const { return peers_.get(peer).is_too_old; }
  // Whether two processes have recently alternated under the key of `peer`.
  [[nodiscard]] bool duplicated(crdt::Instant now, const PublicKey& peer) const;
  // Whether another peer has recently reported the same about this node.
  [[nodiscard]] bool self_duplicated(crdt::Instant now) const;

 private:
  struct Profile {
    std::uint16_t keep_days = 0;
    SecretFingerprints secrets;
    crdt::ReplicaId epoch;
    crdt::ReplicaId previous_epoch;
    std::optional<crdt::Instant> duplicated_at;
    bool is_too_old = false;
  };

  const LocalNode& self_;
  Output& output_;
  std::uint64_t signing_fingerprint_;
  std::uint16_t keep_days_;
  bool reconfigured_ = false;  // A Hello that was sent earlier may be out of date.
  StateMap<PublicKey, Profile> peers_;
  std::optional<crdt::Instant> self_duplicated_at_;
};

}  // namespace gossip
