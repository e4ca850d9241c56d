#include "gossip/cluster/unknown_peers.h"

#include <cstdint>

namespace gossip {

void UnknownPeers::log_drop(crdt::Instant now, const std::string& from, const std::string& reason) {
  const std::string host = from.substr(0, from.rfind(':'));  // Each attempt has a new port.
  const std::uint64_t times = throttle_.due(now, host + " " + reason);
  if (times == 0) return;
  std::string text = "dropped a connection with an unknown peer";
  if (!from.empty()) text += " from " + from;
  text += ": " + reason;
  if (times > 1) text += " (" + std::to_string(times) + " times since the last report)";
  output_.warn(std::move(text));
}

void UnknownPeers::log_removal_notice(crdt::Instant now, const std::string& name) {
  const std::string text = "told " + name + " that an operator removed it";
  if (throttle_.due(now, text) > 0) output_.info(text + " while it was unreachable");
}

std::optional<PublicKey> UnknownPeers::last_rejected(crdt::Instant now) const {
  if (!last_ || now - last_->first >= kRememberFor) return std::nullopt;
  return last_->second;
}

}  // namespace gossip
