// One simulated machine: its configuration, disk and clock, and the process that runs on it.
#pragma once

#include <deque>
#include <functional>
#include <utility>

#include "simulation/cluster/node_process.h"
#include "simulation/plan/setup.h"

namespace simulation {

class Machine {
 public:
  // Gets the events of the links of a program other than the node, such as `muster join`.
  using Program = std::function<void(const node::Event&)>;

  // The machine starts empty. `context` and `storage` must outlive it.
  Machine(MachineContext& context, const Storage& storage, NodeIndex index);

  [[nodiscard]] NodeProcess& process() { return process_; }
  [[nodiscard]] MachineFaults& faults() { return faults_; }
  [[nodiscard]] NodeClock& clock() { return clock_; }
  [[nodiscard]] Disk& disk() { return disk_.disk(); }
  [[nodiscard]] bool running() const { return process_.running(); }
  [[nodiscard]] gossip::PublicKey public_key() const;

  // Returns the store for reading between batches, whether or not the node is running. The caller
  // must abort its transaction. Throws if a corrupted store cannot be opened.
  [[nodiscard]] node::Store& store() { return disk_.store(); }
  // Grows whenever the store may have lost data. Within one generation, it keeps all that it held.
  [[nodiscard]] std::uint64_t store_generation() const { return disk_.generation(); }
  void record_data_loss() { disk_.record_data_loss(); }

  // --- Maintenance. Each of these REQUIRES that the node is down. ---
  // Installs a node's keys and configuration, and makes it a serving member.
  void set_up(const Setup& setup);
  [[nodiscard]] node::ReplicaConfig& config() { return config_; }
  // Gives the node a new address. Dials to the old one time out.
  void move();
  // Replaces everything on the disk, and starts a new store generation.
  void replace_contents(Disk::Contents contents);

  // --- Other programs ---
  // REQUIRES that the node is down.
  void run_program(Program program);
  // Resets the program's connections. Does nothing if no program is running.
  void end_program();
  [[nodiscard]] bool has_program() const { return program_ != nullptr; }

  // Passes a network event to the program or the node. Returns false if neither accepts it.
  bool deliver(node::Event event);

 private:
  MachineContext& context_;
  NodeIndex index_;
  node::ReplicaConfig config_;
  RandomStream random_;
  NodeClock clock_;
  MachineDisk disk_;
  MachineFaults faults_;
  NodeProcess process_;  // Refers to the members above.
  Program program_;
};

// By NodeIndex. A deque never moves its elements, which scheduled events refer to.
using Machines = std::deque<Machine>;

[[nodiscard]] ClockRange clock_range_of(Machines& machines, Time now);

}  // namespace simulation
