// Runs muster-maelstrom processes, and routes each line of their output to its destination's
// standard input.
//
// Use it only on the thread that created it. The processes die with that thread.
#pragma once

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "node/process/child_process.h"

namespace tests::maelstrom {

class RealCluster {
 public:
  // Enough for a sanitizer build on a busy machine.
  static constexpr std::chrono::seconds kPatience{60};

  RealCluster(const std::string& program, std::size_t nodes);
  ~RealCluster();

  RealCluster(const RealCluster&) = delete;
  RealCluster& operator=(const RealCluster&) = delete;

  // Sends all requests at once and routes messages between nodes while it waits. Returns the body
  // of each answer, or null if none came within kPatience.
  std::vector<nlohmann::json> ask_all(
      const std::vector<std::pair<std::size_t, nlohmann::json>>& requests);
  nlohmann::json ask(std::size_t node, const nlohmann::json& body) {
    return ask_all({{node, body}}).front();
  }

  [[nodiscard]] std::string name(std::size_t node) const { return "n" + std::to_string(node); }
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }

  // Closes the node's input and waits for it. Returns its exit code, or the negated signal that
  // killed it.
  int finish(std::size_t node);

 private:
  struct Node {
    node::ChildProcess process;
    int in = -1;
    int out = -1;
    std::string output;  // The incomplete last line.
  };

  static Node start(const std::string& program);
  void write(Node& node, const std::string& line);
  bool carry(std::chrono::steady_clock::time_point deadline);
  void route(const std::string& line);

  std::vector<Node> nodes_;
  std::uint64_t next_message_ = 1;
  std::vector<nlohmann::json> answers_;  // Answers to the client.
};

}  // namespace tests::maelstrom
