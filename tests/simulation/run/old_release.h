// OldRelease: nodes of a run that know version 1 of the wire and nothing later.
//
// Shape    stands in the middle of every connection (simulation/cluster/network.h) with the keys of
//          both ends; what such a node says or hears goes through the codec of
//          tests/support/gossip/frame_v1.h. REQUIRES a run whose configurations list all nodes:
//          joiners speak in another way.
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

  // How many messages of each name went through it.
  [[nodiscard]] const std::map<std::string, std::size_t>& message_counts() const {
    return message_counts_;
  }

 private:
  struct Between {
    std::map<bool, FrameDecoderV1> decoders;  // By whether the dialler speaks.
    std::unique_ptr<simulation::LinkTap> tap;
  };

  std::set<simulation::NodeIndex> old_;
  std::vector<gossip::Config> configs_;
  crdt::Rng rng_;
  std::map<std::uint64_t, Between> between_;
  std::map<std::string, std::size_t> message_counts_;
};

}  // namespace tests
