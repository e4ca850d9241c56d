// The `muster serve` process of one machine: a node::Driver and its event loop, in virtual time.
// One object represents all successive processes of the machine.
//
// 1. Events that arrive during a commit wait for the next batch.
// 2. Effects leave when the commit is over, and only if the process is still running then.
// 3. The node cannot tell that it is simulated. It has only its Store, its Performer, its seed and
//    the time that it is given.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "node/engine/driver.h"
#include "simulation/cluster/machine_disk.h"
#include "simulation/cluster/machine_faults.h"
#include "simulation/cluster/observations.h"
#include "simulation/cluster/outbound.h"
#include "simulation/core/node_clock.h"

namespace simulation {

enum class CrashKind {
  kProcess,  // The host stays up and resets the process's connections.
  kHost,     // The host loses power. Peers and clients are not notified.
};

// The parts of a machine's memory that determine its replica ids.
struct ProcessMemory {
  crdt::Rng::Seed seed;  // The seed of the current Replica.
  crdt::Rng kernel;      // The kernel's generator. Nothing reseeds it after a rollback.
  node::RollbackDetector detector;
};

// What all machines of a cluster share.
struct MachineContext {
  const Options& options;
  Scheduler& scheduler;
  Trace& trace;
  Coverage& coverage;
  Network& network;
  Outbound& outbound;
  Placement& placement;
  Observations& observations;
  std::uint64_t next_exchange = 1;  // The id of the next HTTP request to any machine.
};

// Gets the response to an HTTP request, or nothing if the connection was refused or reset.
using OnHttpReply = std::function<void(const std::optional<node::HttpReply>&)>;

class NodeProcess final : private node::Performer {
 public:
  // The parts of the machine that the process uses.
  struct Host {
    NodeIndex index = 0;
    node::ReplicaConfig& config;
    MachineDisk& disk;
    const NodeClock& clock;
    MachineFaults& faults;
    RandomStream& random;  // For the duration of commits.
  };

  // `context` and the parts of `host` must outlive this object.
  NodeProcess(MachineContext& context, const Host& host) : context_(context), host_(host) {}
  NodeProcess(const NodeProcess&) = delete;
  NodeProcess& operator=(const NodeProcess&) = delete;

  // --- State ---
  [[nodiscard]] bool running() const { return driver_ != nullptr; }
  [[nodiscard]] bool paused() const { return paused_until_ > now(); }
  // Whether it is paused, has events to handle, or has not yet performed its last batch's effects.
  [[nodiscard]] bool busy() const { return paused() || busy_until_ > now() || turn_due_; }
  // False from a CrashKind::kHost until the next start.
  [[nodiscard]] bool host_up() const { return host_up_; }
  // Whether it is down because it could not read its store.
  [[nodiscard]] bool unreadable() const { return unreadable_; }
  // Grows whenever the node loses its memory, in a crash or when its Replica is rebuilt.
  [[nodiscard]] std::uint64_t epoch() const { return generation_ + rebuilds_; }
  // Returns epoch(), or nothing if the process is down.
  [[nodiscard]] std::optional<std::uint64_t> running_epoch() const;
  // Returns what a VM snapshot would keep of the process, or nothing if it is down.
  [[nodiscard]] std::optional<ProcessMemory> memory() const;

  // --- Starting and stopping ---
  // Does nothing if the process is running or stopped permanently, or if the machine is empty.
  void start();
  // Continues a process from a snapshot, with its replica id and without its links. REQUIRES that
  // the process is down.
  void restore(const ProcessMemory& memory);
  void crash(CrashKind kind);
  // Crashes the host, and ignores start() and restore() until allow_start().
  void stop_permanently();
  void allow_start() { stopped_permanently_ = false; }
  // Adopts the machine's configuration, as a peer does when its file has changed.
  void reload();
  void pause(Time until);
  void resume();

  // --- Input ---
  // Returns false if the process is down or its queue is full.
  bool submit(node::Event event);
  // Never calls `on_reply` if the host is down, or loses power before it responds.
  void request(node::HttpRequest request, OnHttpReply on_reply);

 private:
  struct DropLinks {};
  struct DropExchanges {
    node::ExchangeId first_kept;
  };
  using Work = std::variant<node::Effects, DropLinks, DropExchanges>;

  // The driver calls these within a batch. They queue work for the end of the commit.
  void perform(node::Effects&& effects) override;
  void drop_links() override;
  void drop_exchanges(node::ExchangeId first_kept) override;

  void launch();
  void on_power_loss();
  void on_unreadable_store(std::string_view why);

  void schedule_turn();
  void turn();
  void run_batch();
  void arm_wake();
  void on_wake();

  void release(std::vector<Work>&& all);
  void release(node::Effects& effects);
  void answer(node::HttpReply&& reply);
  void reset_exchanges(node::ExchangeId first_kept);

  [[nodiscard]] Time now() const { return context_.scheduler.now(); }
  void trace_step(std::string_view what, std::string_view bytes);

  MachineContext& context_;
  Host host_;
  std::optional<ProcessMemory> memory_;   // Set from the first start on.
  std::unique_ptr<node::Driver> driver_;  // Null while the process is down.
  std::vector<Work> work_;                // Produced by the current batch.
  std::map<node::ExchangeId, OnHttpReply> waiting_;
  std::uint64_t starts_ = 0;
  std::uint64_t rebuilds_ = 0;    // How often a driver has replaced its Replica.
  std::uint64_t generation_ = 0;  // Grows with each launch and crash, to cancel scheduled events.
  bool host_up_ = true;
  bool stopped_permanently_ = false;
  bool unreadable_ = false;

  std::size_t queued_ = 0;  // The length of the driver's queue.
  bool turn_due_ = false;   // A call of turn() is scheduled.
  Time busy_until_{};       // The end of the current commit.
  Duration commit_took_{};  // For the batch whose effects are being performed.
  Time paused_until_{};
  std::optional<Time> wake_due_;
  crdt::Instant woken_for_{};       // The deadline of the last wake-up.
  std::size_t repeated_wakes_ = 0;  // Consecutive wake-ups for that same deadline.
};

}  // namespace simulation
