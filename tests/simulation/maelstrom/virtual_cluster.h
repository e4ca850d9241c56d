// MaelstromNodes on a simulation of Maelstrom's network (maelstrom.net), in virtual time.
//
// Each message between nodes has its own random latency, so messages can be reordered. A partition
// drops a message when it arrives. Client messages have no latency. Equal seeds give equal runs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/engine/memory_store.h"
#include "simulation/core/random_stream.h"
#include "simulation/core/scheduler.h"
#include "simulation/maelstrom/maelstrom_node.h"
#include "tests/simulation/maelstrom/grudges.h"

namespace tests::maelstrom {

using simulation::Duration;
using simulation::Time;
using simulation::maelstrom::Json;

enum class Distribution { kConstant, kUniform, kExponential };

struct Latency {
  Duration mean{};
  Distribution distribution = Distribution::kConstant;
};

class VirtualCluster {
 public:
  // The body is absent after a timeout.
  using OnAnswer = std::function<void(const std::optional<Json>& body)>;

  static constexpr Duration kClientTimeout = std::chrono::seconds(5);

  VirtualCluster(std::size_t nodes, const std::string& workload, Latency latency,
                 std::uint64_t seed);

  // Sends a client request to `node`. Calls `on_answer` with the answer or after the timeout.
  void ask(std::size_t node, Json body, OnAnswer on_answer, Duration timeout = kClientTimeout);

  void partition(Grudge grudge) { grudge_ = std::move(grudge); }
  void heal() { grudge_.assign(nodes_.size(), {}); }
  void kill(std::size_t node) { nodes_[node]->process.reset(); }
  [[nodiscard]] bool runs(std::size_t node) const { return nodes_[node]->process != nullptr; }

  // Runs all events up to `time`.
  void run_until(Time time);

  [[nodiscard]] simulation::Scheduler& scheduler() { return scheduler_; }
  [[nodiscard]] Time now() const { return scheduler_.now(); }
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] std::string name(std::size_t node) const { return "n" + std::to_string(node); }

  // Counts the messages between nodes, including dropped ones.
  [[nodiscard]] std::uint64_t messages() const { return messages_; }
  [[nodiscard]] std::uint64_t messages_from(std::size_t node) const { return nodes_[node]->sent; }
  [[nodiscard]] const std::vector<std::string>& notices() const { return notices_; }

 private:
  struct Node {
    node::MemoryStore store;
    std::unique_ptr<simulation::maelstrom::MaelstromNode> process;
    std::optional<Time> wakes_at;
    std::uint64_t sent = 0;
  };

  void step(std::size_t node, const std::vector<std::string>& lines);
  void plan_wake(std::size_t node);
  void carry(std::size_t from, const std::string& line);
  void deliver(std::size_t from, std::size_t to, const std::string& line);
  Duration draw_latency();

  simulation::Scheduler scheduler_;
  simulation::RandomStream random_;
  Latency latency_;
  std::vector<std::unique_ptr<Node>> nodes_;
  Grudge grudge_;
  std::map<std::uint64_t, OnAnswer> asked_;  // By msg_id.
  std::uint64_t next_message_ = 1;
  std::uint64_t messages_ = 0;
  std::vector<std::string> notices_;
};

}  // namespace tests::maelstrom
