// Cluster: nodes as node/server runs them, each node::Driver with a disk, a clock and links of its
// own, in virtual time.
//
// Shape    what reaches a node while it commits waits for the next batch. Effects leave when the
//          commit is over, and only if the node is still up by then.
// Laws     no node is told that it is simulated: all it has is its Store, its Performer, the time
//          it is handed, and its seed.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "node/engine/driver.h"
#include "simulation/cluster/api_network.h"
#include "simulation/cluster/network.h"
#include "simulation/cluster/webhook_receiver.h"
#include "simulation/core/coverage.h"
#include "simulation/core/node_clock.h"
#include "simulation/core/scheduler.h"
#include "simulation/core/trace.h"
#include "simulation/disk/storage.h"
#include "simulation/plan/options.h"
#include "simulation/plan/setup.h"

namespace simulation {

// How a process ends.
enum class CrashKind {
  kProcess,  // Its host resets its connections.
  kHost,     // Nobody is told.
};

// How a machine stands with the cluster, as its operators and the load balancer see it.
enum class MachineRole {
  kEmpty,     // No node was set up there.
  kServing,   // Slack's requests go there.
  kDraining,  // It belongs to the cluster, and no requests go there.
  kRemoved,   // It was removed. Its process may go on all the same.
};

// The parts of a machine's memory that determine its replica ids.
struct ProcessMemory {
  crdt::Rng::Seed seed;  // The seed of the current Replica.
  crdt::Rng kernel;      // The kernel's generator. Nothing reseeds it after a rollback.
  node::RollbackDetector detector;
};

class Cluster final : private NetworkUser {
 public:
  // Absent: the connection broke, or was never made.
  using OnReply = std::function<void(const std::optional<node::HttpReply>&)>;

  Cluster(const Options& options, Scheduler& scheduler, Trace& trace, Coverage& coverage,
          Storage storage = memory_storage());
  ~Cluster() override;

  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] bool has_operators() const { return options_.members > 0; }
  [[nodiscard]] bool sparse() const { return options_.sparse(); }
  [[nodiscard]] Network& network() { return network_; }
  [[nodiscard]] const Network& network() const { return network_; }
  [[nodiscard]] ApiNetwork& api() { return api_; }
  [[nodiscard]] const WebhookReceiver& webhooks() const { return webhooks_; }
  [[nodiscard]] Disk& disk(NodeIndex node);
  [[nodiscard]] NodeClock& clock(NodeIndex node);
  // For reading between two batches, down or not. REQUIRES that the caller aborts. Throws where a
  // damaged store cannot even be opened.
  [[nodiscard]] node::Store& store(NodeIndex node);

  [[nodiscard]] bool running(NodeIndex node) const;
  [[nodiscard]] bool paused(NodeIndex node) const;
  // Paused, or what its last batch stored has not become deeds yet.
  [[nodiscard]] bool busy(NodeIndex node) const;
  // Grows with each loss of its store's contents: what was seen on a node in one incarnation can be
  // relied on in the same one.
  [[nodiscard]] std::uint64_t store_generation(NodeIndex node) const;
  // Grows whenever the node loses its memory: with a crash, or a Replica that is rebuilt.
  [[nodiscard]] std::uint64_t epoch(NodeIndex node) const;

  // --- who belongs to it ---
  // A node with an empty disk's keys and configuration. REQUIRES that the machine is down.
  void set_up(NodeIndex node, const Setup& setup);
  [[nodiscard]] MachineRole role(NodeIndex node) const;
  void set_role(NodeIndex node, MachineRole role);
  [[nodiscard]] bool is_member(NodeIndex node) const {
    return role(node) == MachineRole::kServing || role(node) == MachineRole::kDraining;
  }
  [[nodiscard]] std::size_t members() const;  // How many do.
  // Where a request for this node goes: there, or to the next one that serves.
  [[nodiscard]] NodeIndex route(NodeIndex wanted) const;
  // Another program on the machine, which may dial: it is told what becomes of its links. REQUIRES
  // that no node runs there.
  using Program = std::function<void(const node::Event&)>;
  void run_program(NodeIndex node, Program program);
  void end_program(NodeIndex node);  // Its connections are reset.
  [[nodiscard]] bool has_program(NodeIndex node) const;

  // --- what others do ---
  void request(NodeIndex node, node::HttpRequest request, OnReply on_reply);
  // Takes the requests to kPagerUrl.
  using Pager = std::function<void(NodeIndex, const slack::HttpCall&, slack::OnHttpResult)>;
  void set_pager(Pager pager) { pager_ = std::move(pager); }

  // --- what happens to it ---
  void start(NodeIndex node);
  void crash(NodeIndex node, CrashKind crash_kind);
  // Dies at the `count`th such moment of its work from now, and starts again `down` later.
  void crash_at(NodeIndex node, Disk::Moment moment, std::uint64_t count, Duration down);
  // Dies when its next commit is over, before anybody hears of it.
  void crash_before_effects(NodeIndex node, Duration down);
  void cancel_crash(NodeIndex node);
  // Gives the node a new address. Dials to the old one time out. REQUIRES that it is down.
  void move(NodeIndex node);
  void pause(NodeIndex node, Time until);
  void resume(NodeIndex node);
  void set_commit_mean(NodeIndex node, Duration mean);
  void stop_permanently(NodeIndex node);  // Dies, host and all, and never starts again.
  // The same at the `count`th operation of its store from now: in the middle of what it does.
  void stop_permanently_at(NodeIndex node, std::uint64_t count);
  void replace_contents(NodeIndex node, Disk::Contents contents);  // REQUIRES that it is down.
  void record_data_loss(NodeIndex node);  // What it promised is void: a new store_generation().
  // It is down because it could not read its store.
  [[nodiscard]] bool unreadable(NodeIndex node) const;
  // Whether it has reported a corrupt record that no peer could repair.
  [[nodiscard]] bool lost_record(NodeIndex node) const;
  // Returns epoch(), or nothing if the node is down.
  [[nodiscard]] std::optional<std::uint64_t> running_epoch(NodeIndex node) const;
  // Returns what a VM snapshot would keep of the process, or nothing if the node is down.
  [[nodiscard]] std::optional<ProcessMemory> memory(NodeIndex node) const;
  // Continues that process, with its replica id and without its links. REQUIRES that it is down.
  void restore(NodeIndex node, const ProcessMemory& memory);

  // The longest queue of events that any driver had.
  [[nodiscard]] std::size_t queue_max() const { return queue_max_; }
  // How many Replicas there have been: each draws an id.
  [[nodiscard]] std::uint64_t replicas() const;
  // When a running node last replaced its Replica, which closes its links.
  [[nodiscard]] std::optional<Time> rebuilt_at() const { return rebuilt_at_; }
  [[nodiscard]] std::uint64_t batches() const { return batches_; }
  // What the nodes noted last, oldest first.
  [[nodiscard]] const std::deque<std::string>& notices() const { return notices_; }
  // What a node said of two states that it found under one vector; empty where none did.
  [[nodiscard]] const std::string& divergence_notice() const { return divergence_notice_; }
  // What one said that took its machine's memory for put back; empty where none did.
  [[nodiscard]] const std::string& rollback_notice() const { return rollback_notice_; }
  // A node that wants to be woken for a moment that has passed, whatever it does then; else empty.
  [[nodiscard]] const std::string& spinning_node() const { return spinning_node_; }
  [[nodiscard]] gossip::PublicKey public_key(NodeIndex node) const;

 private:
  struct Node;
  struct DropLinks {};
  struct DropExchanges {
    node::ExchangeId first_kept;
  };
  using Work = std::variant<node::Effects, DropLinks, DropExchanges>;

  // NetworkUser
  bool listens(NodeIndex node) override { return running(node); }
  bool dials(NodeIndex node) override;
  bool powered(NodeIndex node) override;
  void link_opened(NodeIndex node, gossip::LinkId link, const std::string& address) override;
  void link_bytes(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes) override;
  void link_closed(NodeIndex node, gossip::LinkId link, const std::string& reason) override;
  void dial_failed(NodeIndex node, const std::string& address, const std::string& reason) override;

  void launch(Node& node);
  bool submit(Node& node, node::Event event);
  void schedule_turn(Node& node);
  void turn(Node& node);
  void run_batch(Node& node);
  void arm_wake(Node& node);
  void on_wake(Node& node);
  void perform(Node& node, std::vector<Work>&& work);
  void perform(Node& node, node::Effects&& effects);
  void dial(Node& node, const std::string& address);
  [[nodiscard]] std::string address_of(NodeIndex node) const;
  [[nodiscard]] std::vector<NodeIndex> resolve_seed() const;
  void answer(Node& node, node::HttpReply&& reply);
  void drop_exchanges(Node& node, node::ExchangeId first_kept);
  void on_power_loss(Node& node);
  void on_unreadable_store(Node& node, std::string_view why);
  void trace_step(Node& node, std::string_view what, std::string_view bytes);

  Options options_;
  Scheduler& scheduler_;
  Trace& trace_;
  Coverage& coverage_;
  Storage storage_;
  Network network_;
  ApiNetwork api_;
  WebhookReceiver webhooks_{options_, scheduler_};
  Pager pager_;
  std::vector<std::unique_ptr<Node>> nodes_;
  std::uint64_t next_exchange_ = 1;
  std::size_t queue_max_ = 0;
  std::uint64_t batches_ = 0;
  std::optional<Time> rebuilt_at_;
  std::deque<std::string> notices_;
  std::string divergence_notice_;
  std::string rollback_notice_;
  std::string spinning_node_;
};

}  // namespace simulation
