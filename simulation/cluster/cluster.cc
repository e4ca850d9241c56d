#include "simulation/cluster/cluster.h"

#include <utility>
#include <vector>

namespace simulation {

Cluster::Cluster(const Options& options, Scheduler& scheduler, Trace& trace, Coverage& coverage,
                 Storage storage, Start start)
    : options_(options),
      storage_(std::move(storage)),
      placement_(options.nodes),
      network_(scheduler, *this, coverage, options),
      outbound_(options_, scheduler, trace, coverage, network_, *this, placement_),
      context_{options_, scheduler, trace,      coverage,
               network_, outbound_, placement_, observations_} {
  if (trace.diagram() != nullptr) network_.set_diagram(*trace.diagram());
  std::vector<std::optional<Setup>> setups(options.nodes);
  if (start == Start::kMembers) setups = first_setups(options);
  for (NodeIndex node = 0; node < options.nodes; ++node) {
    Machine& machine = machines_.emplace_back(context_, storage_, node);
    if (setups[node]) machine.set_up(*setups[node]);
  }
  for (Machine& machine : machines_) machine.process().start();
}

void Cluster::link_opened(NodeIndex node, gossip::LinkId link, const std::string& address) {
  machines_[node].deliver(node::LinkOpened{link, address});
}

void Cluster::link_bytes(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes) {
  if (machines_[node].deliver(node::LinkBytes{link, std::move(bytes)})) return;
  network_.close(node, link);
  link_closed(node, link, "this node has too much to do");
}

void Cluster::link_closed(NodeIndex node, gossip::LinkId link, const std::string& reason) {
  machines_[node].deliver(node::LinkClosed{link, reason});
}

void Cluster::dial_failed(NodeIndex node, const std::string& address, const std::string& reason) {
  machines_[node].deliver(node::DialFailed{address, reason});
}

}  // namespace simulation
