// Follows whether this peer is cut off, what still reaches it, and when its network returns.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "gossip/peer/peer.h"
#include "node/core/event.h"
#include "slack/runtime/feature/isolation.h"

namespace node {

class IsolationWatch {
 public:
  // Call it in each batch, before the features work.
  void update(crdt::Instant now, const gossip::Peer& peer);
  void note_request(crdt::Instant now, const HttpRequest& request);
  // For the result of an outbound call.
  void note_connection(crdt::Instant now, std::string_view server, bool has_connected);

  // See the functions of FeatureContext.
  [[nodiscard]] slack::Isolation isolation(crdt::Instant now) const;
  [[nodiscard]] bool must_probe(crdt::Instant now, std::string_view server) const;

 private:
  // The latest failure to connect to a server, or the first success after that.
  struct Outage {
    crdt::Instant at;
    bool is_over = false;
  };

  std::optional<crdt::Instant> cut_off_since_;
  crdt::Instant returns_until_ = crdt::Instant::min();
  crdt::Instant reached_at_ = crdt::Instant::min();     // By a proxy's check or a sender.
  std::map<std::string, Outage, std::less<>> outages_;  // By server.
};

}  // namespace node
