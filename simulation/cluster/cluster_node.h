// The state of one simulated machine. Private to Cluster.
#pragma once

#include <utility>

#include "simulation/cluster/cluster.h"

namespace simulation {

struct Cluster::Node final : node::Performer {
  // Called from within a batch: the work leaves when the commit is over.
  void perform(node::Effects&& effects) override { work.emplace_back(std::move(effects)); }
  void drop_links() override {
    ++rebuilds;
    work.emplace_back(DropLinks{});
  }
  void drop_exchanges(node::ExchangeId first_kept) override {
    work.emplace_back(DropExchanges{first_kept});
  }

  NodeIndex index = 0;
  node::ReplicaConfig config;
  std::unique_ptr<Disk> disk;
  std::unique_ptr<Disk> copy;  // Made when it is first read while the node is down.
  NodeClock clock;
  RandomStream random;
  std::unique_ptr<node::Store> store;   // Of its process; over the copy where there is none.
  std::optional<ProcessMemory> memory;  // Set from the first start on.
  std::unique_ptr<node::Driver> driver;
  std::vector<Work> work;
  std::map<node::ExchangeId, OnReply> waiting;
  Duration commit_mean{};
  std::uint64_t starts = 0;
  std::uint64_t rebuilds = 0;  // Of its Replica, by its driver.
  std::uint64_t data_losses = 0;
  std::uint64_t moves = 0;  // Address changes.
  // Tells what an earlier life scheduled from what this one did.
  std::uint64_t process_generation = 0;
  bool host_up = true;
  bool stopped_permanently = false;
  MachineRole role = MachineRole::kEmpty;
  Program program;
  bool stops_at_next_crash = false;  // With the next death within a batch.
  bool unreadable = false;
  bool lost_record = false;
  bool turn_due = false;
  Time busy_until{};
  Duration commit_took{};  // Of the batch whose effects are being performed.
  Time paused_until{};
  std::optional<Time> wake_due;
  crdt::Instant woken_for{};
  std::size_t repeated_wakes = 0;  // For that moment, one time after another.
  std::size_t queued = 0;
  bool dies_before_effects = false;
  Duration down_for{};  // After a planned death.

  explicit Node(const Options& options, NodeIndex i) : index(i), random(options.seed, "node", i) {}
};

}  // namespace simulation
