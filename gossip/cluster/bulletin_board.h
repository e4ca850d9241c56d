// Holds each member's newest bulletin, and passes it on. It needs no write to the store.
//
// A node offers a new version on all its links, and all that it holds on a new link. The receiver
// requests it from one of the peers that offer it. So each node receives a body once, and nothing
// is sent while nothing changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/protocol/bulletin.h"

namespace gossip {

class BulletinBoard {
 public:
  // The open offers of one link. Those of authors that this node does not know yet stay open.
  static constexpr std::size_t kOffersMax = 1'024;

  BulletinBoard(MemberId self, LinkTable& links, const PeerTable& peers)
      : self_(self), links_(links), peers_(peers) {}

  // Replaces this node's bulletin. Its version is at least `version_min`, which should differ from
  // the versions of earlier processes. REQUIRES at most Bulletin::kBytesMax.
  void publish(std::uint64_t version_min, crdt::Bytes body);
  // Takes another member's bulletin, unless a newer one is here.
  void accept(Bulletin bulletin);

  void on_established(Link& link);
  void on_message(Link& link, const BulletinStep& step);
  // Drops the bulletins of removed members, and requests what was offered.
  void end_batch();

  [[nodiscard]] const Bulletin* find(MemberId author) const;
  // Returns the other members whose bulletin was replaced or dropped since the last call.
  [[nodiscard]] std::set<MemberId> take_changed() { return std::exchange(changed_, {}); }

 private:
  [[nodiscard]] std::uint64_t version_of(MemberId author) const;
  void hold(Bulletin bulletin);
  // Returns false if the offer must stay open.
  [[nodiscard]] bool settle_offer(Link& link, MemberId author, std::uint64_t version);

  MemberId self_;
  LinkTable& links_;
  const PeerTable& peers_;
  std::uint64_t peers_revision_ = 0;
  std::map<MemberId, Bulletin> held_;
  std::map<LinkId, std::map<MemberId, std::uint64_t>> offers_;  // The offered versions.
  std::map<MemberId, LinkId> requests_;                         // Those without a delivery yet.
  std::set<MemberId> changed_;
};

}  // namespace gossip
