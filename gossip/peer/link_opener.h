// Creates links for new connections, runs their handshakes and decrypts what they receive.
#pragma once

#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/read_view.h"
#include "gossip/cluster/dialer.h"
#include "gossip/cluster/peer_profiles.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/unknown_peers.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/peer/authorizer.h"
#include "gossip/peer/join_service.h"
#include "gossip/peer/link_supervisor.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/roster.h"

namespace gossip {

class LinkOpener {
 public:
  LinkOpener(const LocalNode& self, const crdt::ReadView& repository, const Roster& roster,
             LinkTable& links, const PeerTable& peers, const Dialer& dialer,
             const PeerProfiles& profiles, UnknownPeers& unknown, Authorizer& authorizer,
             JoinService& joins, LinkSupervisor& supervisor, crdt::Rng& rng, Output& output)
      : self_(self),
        repository_(repository),
        roster_(roster),
        links_(links),
        peers_(peers),
        dialer_(dialer),
        profiles_(profiles),
        unknown_(unknown),
        authorizer_(authorizer),
        joins_(joins),
        supervisor_(supervisor),
        rng_(rng),
        output_(output) {}

  // See Peer::link_opened().
  void open(crdt::Instant now, LinkId id, const std::string& address, const std::string& from);

  // Returns the link that `bytes` belong to, and prepends any bytes that were buffered. Returns
  // nullptr if the connection is unknown, belongs to the join service or has sent too little.
  [[nodiscard]] Link* route(LinkId id, crdt::BytesView& bytes, crdt::WallTime wall);

  // Returns the frames that `bytes` complete. If there are none, the link may have been closed.
  [[nodiscard]] std::vector<crdt::Bytes> decrypt(crdt::Instant now, crdt::WallTime wall, Link& link,
                                                 crdt::BytesView bytes);

 private:
  [[nodiscard]] bool too_many_handshakes() const;
  [[nodiscard]] SecureChannel make_channel(Authorizer::Connection connection);
  void send_removal_notice(crdt::Instant now, Link& link);

  const LocalNode& self_;
  const crdt::ReadView& repository_;
  const Roster& roster_;
  LinkTable& links_;
  const PeerTable& peers_;
  const Dialer& dialer_;
  const PeerProfiles& profiles_;
  UnknownPeers& unknown_;
  Authorizer& authorizer_;
  JoinService& joins_;
  LinkSupervisor& supervisor_;
  crdt::Rng& rng_;
  Output& output_;
};

}  // namespace gossip
