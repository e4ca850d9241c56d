// Enforces the links' deadlines and closes links. Every close goes through this class, which
// notifies the components that keep state about the link. The Link is destroyed afterwards.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "gossip/cluster/dialer.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/seed_finder.h"
#include "gossip/cluster/unknown_peers.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/refusals.h"
#include "gossip/peer/replicator.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/roster.h"

namespace gossip {

class LinkSupervisor {
 public:
  // Time for a removed peer to read the notice of its removal.
  static constexpr std::chrono::milliseconds kRemovalNoticeFor{800};

  LinkSupervisor(LinkTable& links, PeerTable& peers, const Roster& roster, Dialer& dialer,
                 FailureDetector& detector, SeedFinder& seeds, UnknownPeers& unknown,
                 Replicator& replicator, Refusals& refusals, Output& output)
      : links_(links),
        peers_(peers),
        roster_(roster),
        dialer_(dialer),
        detector_(detector),
        seeds_(seeds),
        unknown_(unknown),
        replicator_(replicator),
        refusals_(refusals),
        output_(output) {}

  // Closes the link without logging.
  void close(crdt::Instant now, Link& link);
  // Logs the reason and closes the link.
  void drop(crdt::Instant now, Link& link, const std::string& reason);
  // Like drop(), and counts the violation if the peer is at fault.
  void fail(crdt::Instant now, Link& link, const LinkError& error);
  // The transport has closed the connection. An unknown id is ignored.
  void on_closed(crdt::Instant now, LinkId id, const std::string& reason);

  void tick(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  void tick_established(crdt::Instant now, Link& link);
  [[nodiscard]] bool is_removed(const Link& link) const;
  void erase(crdt::Instant now, Link& link);

  LinkTable& links_;
  PeerTable& peers_;
  const Roster& roster_;
  Dialer& dialer_;
  FailureDetector& detector_;
  SeedFinder& seeds_;
  UnknownPeers& unknown_;
  Replicator& replicator_;
  Refusals& refusals_;
  Output& output_;
};

}  // namespace gossip
