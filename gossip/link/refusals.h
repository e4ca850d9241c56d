// Counts the input that this node has refused, and keeps the latest reasons for status reports.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/output.h"

namespace gossip {

class Refusals {
 public:
  static constexpr std::size_t kRecentMax = 16;  // The log has the older ones.
  // In recent(), this stands between a faulty peer's name and its violation.
  static constexpr const char* kViolated = " violated the protocol: ";

  explicit Refusals(Output& output) : output_(output) {}

  void record(std::string reason);
  // Like record(), and logs a warning.
  void report(std::string reason);
  // Like record(), and counts a protocol violation by `peer`.
  void record_violation(const PeerConfig& peer, const std::string& reason);

  [[nodiscard]] std::uint64_t count() const { return count_; }
  [[nodiscard]] const std::deque<std::string>& recent() const { return recent_; }
  [[nodiscard]] std::uint64_t violations(const PublicKey& peer) const {
    return violations_.get(peer);
  }
  [[nodiscard]] std::uint64_t violations() const;

 private:
  Output& output_;
  std::uint64_t count_ = 0;
  std::deque<std::string> recent_;
  StateMap<PublicKey, std::uint64_t> violations_;
};

}  // namespace gossip
