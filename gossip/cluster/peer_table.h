// The other members of the cluster, from the configuration and the roster, and their current links.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "gossip/link/link.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/member.h"

namespace gossip {

struct RemotePeer {
  [[nodiscard]] const PublicKey& key() const { return config.public_key; }

  PeerConfig config;
  Link* link = nullptr;  // The established link, if any. The LinkTable owns it.
  bool neighbor = true;  // This node keeps a link to it. True for all peers of a full mesh.
  bool dead = false;     // The failure detector declared it dead, and it has not been alive since.
  std::uint64_t last_head = 0;               // Its log head when its last link closed.
  std::optional<std::uint64_t> last_cursor;  // Its position in the local log at that time.
  std::uint64_t skipped_messages = 0;        // Messages of kinds that this release does not know.
};

class PeerTable {
 public:
  using Peers = std::map<PublicKey, RemotePeer>;

  // Does nothing if the key is present.
  void add(const PeerConfig& config);
  // The following methods REQUIRE that the peer is present.
  void remove(const PublicKey& key);
  void reconfigure(const PeerConfig& config) { peers_.at(config.public_key).config = config; }
  void set_dead(const PublicKey& key, bool dead);
  void count_skipped(const PublicKey& key, std::uint64_t messages);
  void attach(Link& link) { peers_.at(link.key()).link = &link; }

  // Returns the peer whose established link this was, or nullptr. Call it before `link` is erased.
  const RemotePeer* detach(const Link& link);
  void set_neighbors(const std::set<PublicKey>& keys);

  [[nodiscard]] const RemotePeer* find(const PublicKey& key) const;
  [[nodiscard]] const RemotePeer* find(MemberId id) const;
  // Returns nullptr also if the link's key is not proven yet.
  [[nodiscard]] const RemotePeer* find(const Link& link) const;

  [[nodiscard]] const Peers& all() const { return peers_; }
  // In key order after set_neighbors(). In a large cluster this is much shorter than all().
  [[nodiscard]] const std::vector<const RemotePeer*>& neighbors() const { return neighbors_; }
  // Whether every neighbor is linked and has been scanned to the end of its log.
  [[nodiscard]] bool synchronized() const;
  // Increases when a peer is added, removed, declared dead or found alive again.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

 private:
  Peers peers_;
  std::vector<const RemotePeer*> neighbors_;
  std::uint64_t revision_ = 0;
};

}  // namespace gossip
