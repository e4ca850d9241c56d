// Decodes frames and routes their messages. Handles Hello, which establishes a link.
#pragma once

#include <utility>

#include "crdt/base/instant.h"
#include "gossip/cluster/bulletin_board.h"
#include "gossip/cluster/dialer.h"
#include "gossip/cluster/failure_detector.h"
#include "gossip/cluster/peer_profiles.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/seed_finder.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/local_node.h"
#include "gossip/peer/link_supervisor.h"
#include "gossip/peer/replicator.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/roster.h"

namespace gossip {

class FrameRouter {
 public:
  FrameRouter(const LocalNode& self, const Roster& roster, LinkTable& links, PeerTable& peers,
              Dialer& dialer, FailureDetector& detector, SeedFinder& seeds, PeerProfiles& profiles,
              BulletinBoard& bulletins, Replicator& replicator, LinkSupervisor& supervisor,
              Output& output)
      : self_(self),
        roster_(roster),
        links_(links),
        peers_(peers),
        dialer_(dialer),
        detector_(detector),
        seeds_(seeds),
        profiles_(profiles),
        bulletins_(bulletins),
        replicator_(replicator),
        supervisor_(supervisor),
        output_(output) {}

  // Returns false if the frame caused an error. The link has then been closed and destroyed.
  [[nodiscard]] bool on_frame(crdt::Instant now, Link& link, crdt::BytesView frame);
  // Whether a frame since the last call has held more than routine probes and their answers.
  [[nodiscard]] bool take_news() { return std::exchange(has_news_, false); }

 private:
  LinkResult on_message(crdt::Instant now, Link& link, const Message& message);
  [[nodiscard]] LinkResult validate(const Link& link, const Hello& hello);
  void establish(crdt::Instant now, Link& link, const Hello& hello);

  const LocalNode& self_;
  const Roster& roster_;
  LinkTable& links_;
  PeerTable& peers_;
  Dialer& dialer_;
  FailureDetector& detector_;
  SeedFinder& seeds_;
  PeerProfiles& profiles_;
  BulletinBoard& bulletins_;
  Replicator& replicator_;
  LinkSupervisor& supervisor_;
  Output& output_;
  bool has_news_ = false;
};

}  // namespace gossip
