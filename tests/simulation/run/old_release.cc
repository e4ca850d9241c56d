#include "tests/simulation/run/old_release.h"

namespace tests {

using simulation::NodeIndex;

OldRelease::OldRelease(const simulation::Options& options, std::set<NodeIndex> old)
    : old_(std::move(old)), rng_(crdt::Rng::Seed{static_cast<std::uint8_t>(options.seed)}) {
  const auto setups = simulation::first_setups(options);
  for (NodeIndex node = 0; node < setups.size(); ++node) {
    configs_.push_back(simulation::config_of(options, node, *setups[node]).gossip);
  }
}

simulation::Interceptor::Out OldRelease::opened(std::uint64_t connection, NodeIndex dialler,
                                                NodeIndex accepter) {
  if (!old_.contains(dialler) && !old_.contains(accepter)) return {};
  Between& between = between_[connection];
  const simulation::LinkTap::Pass pass = [this, &between](bool from_dialler,
                                                          crdt::BytesView frame) {
    crdt::Bytes bytes;
    for (const MessageV1& decoded : between.decoders[from_dialler].decode(frame)) {
      ++message_counts_[decoded.name];
      bytes += decoded.bytes;
    }
    return bytes;
  };
  between.tap =
      std::make_unique<simulation::LinkTap>(configs_[dialler], configs_[accepter], rng_, pass);
  return between.tap->start();
}

simulation::Interceptor::Out OldRelease::bytes(std::uint64_t connection, bool from_dialler,
                                               crdt::Bytes bytes) {
  const auto found = between_.find(connection);
  if (found == between_.end()) return unchanged(from_dialler, std::move(bytes));
  return found->second.tap->bytes(from_dialler, bytes);
}

}  // namespace tests
