// Reports connections from nodes that are not members. They retry often, so the log is throttled.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/instant.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/link/log_throttle.h"
#include "gossip/protocol/output.h"

namespace gossip {

class UnknownPeers {
 public:
  static constexpr std::chrono::minutes kRememberFor{10};

  explicit UnknownPeers(Output& output) : output_(output) {}

  void on_rejected(crdt::Instant now, const PublicKey& key) { last_ = {now, key}; }
  // `from` is the remote "host:port", or empty.
  void log_drop(crdt::Instant now, const std::string& from, const std::string& reason);
  void log_removal_notice(crdt::Instant now, const std::string& name);

  // The last key that was rejected within kRememberFor.
  [[nodiscard]] std::optional<PublicKey> last_rejected(crdt::Instant now) const;

 private:
  Output& output_;
  LogThrottle throttle_;
  std::optional<std::pair<crdt::Instant, PublicKey>> last_;
};

}  // namespace gossip
