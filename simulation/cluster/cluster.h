// Builds a simulated cluster, owns its parts, and connects its machines to the network. A caller
// that needs only one or two of the parts should take those instead of the Cluster.
#pragma once

#include <string>

#include "simulation/cluster/machine.h"

namespace simulation {

class Cluster final : private NetworkUser {
 public:
  enum class Start { kMembers, kEmpty };

  // Sets up and starts the initial members, unless the machines are to stay empty.
  Cluster(const Options& options, Scheduler& scheduler, Trace& trace, Coverage& coverage,
          Storage storage = memory_storage(), Start start = Start::kMembers);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] std::size_t size() const { return machines_.size(); }
  [[nodiscard]] Machines& machines() { return machines_; }
  [[nodiscard]] Machine& machine(NodeIndex node) { return machines_[node]; }
  [[nodiscard]] const Machine& machine(NodeIndex node) const { return machines_[node]; }
  [[nodiscard]] Placement& placement() { return placement_; }
  [[nodiscard]] const Placement& placement() const { return placement_; }
  [[nodiscard]] Network& network() { return network_; }
  [[nodiscard]] const Network& network() const { return network_; }
  [[nodiscard]] Outbound& outbound() { return outbound_; }
  [[nodiscard]] ApiNetwork& api() { return outbound_.api(); }
  [[nodiscard]] const Observations& observations() const { return observations_; }

 private:
  // NetworkUser
  bool listens(NodeIndex node) override { return machines_[node].running(); }
  bool dials(NodeIndex node) override { return listens(node) || machines_[node].has_program(); }
  bool powered(NodeIndex node) override { return machines_[node].process().host_up(); }
  void link_opened(NodeIndex node, gossip::LinkId link, const std::string& address) override;
  void link_bytes(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes) override;
  void link_closed(NodeIndex node, gossip::LinkId link, const std::string& reason) override;
  void dial_failed(NodeIndex node, const std::string& address, const std::string& reason) override;

  Options options_;
  Storage storage_;
  Placement placement_;
  Observations observations_;
  Network network_;
  Outbound outbound_;
  MachineContext context_;
  Machines machines_;
};

}  // namespace simulation
