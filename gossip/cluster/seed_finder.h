// Finds members whose addresses have changed, by dialling seeds and exchanging known addresses.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/cluster/address_book.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/seed_schedule.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/link/log_throttle.h"
#include "gossip/protocol/output.h"

namespace gossip {

class SeedFinder {
 public:
  SeedFinder(const LocalNode& self, LinkTable& links, const PeerTable& peers, crdt::Rng& rng,
             Output& output);

  // Records and logs the address at which `peer` was reached.
  void on_established(const Link& link, const RemotePeer& peer);
  void on_closed(const PublicKey& key) { addresses_.unlinked(key); }
  void remove(const PublicKey& key) { addresses_.remove(key); }
  void on_addresses(const Link& link, const Addresses& addresses);

  // Returns whether to continue the handshake with `key`, which answered the seed dial `dial`.
  // Otherwise it ends before this node reveals its key, and the other side logs nothing.
  [[nodiscard]] bool wants(crdt::Instant now, const std::string& dial, const PublicKey& key,
                           bool alive);
  // Logs at most one line per configured seed in Repeats::kQuiet, whatever the problem.
  void log_failure(crdt::Instant now, const std::string& dial, const std::string& problem);

  // Starts a round of seed dials if one is due, and announces new addresses.
  void end_batch(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return schedule_.wake_at(); }

 private:
  const LocalNode& self_;
  LinkTable& links_;
  const PeerTable& peers_;
  crdt::Rng& rng_;
  Output& output_;
  AddressBook addresses_;
  SeedSchedule schedule_;
  LogThrottle failures_;
};

}  // namespace gossip
