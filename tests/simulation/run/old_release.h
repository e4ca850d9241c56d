// Makes some nodes of a run speak only version 1 of the wire format.
//
// It intercepts every connection with the keys of both ends, and passes the frames of those nodes
// through the codec in tests/support/gossip/frame_v1.h. REQUIRES a run whose configurations list
// all nodes, because joins use another protocol.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "simulation/cluster/link_tap.h"
#include "simulation/cluster/network.h"
#include "simulation/plan/setup.h"
#include "tests/support/gossip/frame_v1.h"

namespace tests {

class OldRelease final : public simulation::Interceptor {
 public:
  OldRelease(const simulation::Options& options, std::set<simulation::NodeIndex> old);

  Out opened(std::uint64_t connection, simulation::NodeIndex dialler,
             simulation::NodeIndex accepter) override;
  Out bytes(std::uint64_t connection, bool from_dialler, crdt::Bytes bytes) override;

  // Counts the messages that passed through the codec, by name.
  [[nodiscard]] const std::map<std::string, std::size_t>& message_counts() const {
    return message_counts_;
  }

 private:
  struct Between {
    std::map<bool, FrameDecoderV1> decoders;  // By whether the dialler is the sender.
    std::unique_ptr<simulation::LinkTap> tap;
  };

  std::set<simulation::NodeIndex> old_;
  std::vector<gossip::Config> configs_;
  crdt::Rng rng_;
  std::map<std::uint64_t, Between> between_;
  std::map<std::string, std::size_t> message_counts_;
};

}  // namespace tests
