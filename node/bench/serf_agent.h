// One `serf agent` process and an RPC connection to it. The destructor ends the process. Not
// thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/process/child_process.h"

namespace node::bench {

class SerfAgent {
 public:
  struct Options {
    std::string program;
    std::filesystem::path output;
    std::string name;
    std::string bind;  // "host:port"
    std::uint16_t rpc_port = 0;
    std::string join;  // The address of another agent. Empty for the first agent.
  };

  [[nodiscard]] static crdt::Result<std::unique_ptr<SerfAgent>> start(const Options& options);
  ~SerfAgent();
  SerfAgent(const SerfAgent&) = delete;
  SerfAgent& operator=(const SerfAgent&) = delete;

  [[nodiscard]] const std::string& name() const { return options_.name; }
  [[nodiscard]] pid_t pid() const { return process_.pid(); }
  void kill() { process_.kill(); }

  // Connects to the RPC port, retrying until the timeout, and subscribes to all events.
  [[nodiscard]] crdt::Result<void> watch(std::chrono::milliseconds timeout);
  // Returns the number of members that the agent considers alive.
  [[nodiscard]] crdt::Result<std::size_t> alive(std::chrono::milliseconds timeout);
  [[nodiscard]] crdt::Result<void> send_event(const std::string& event, const std::string& payload);

  [[nodiscard]] int socket() const { return socket_; }
  // Returns the bodies of the events that were streamed since the last call. Does not block.
  [[nodiscard]] std::vector<nlohmann::json> take_events();

 private:
  SerfAgent(Options options, ChildProcess process)
      : options_(std::move(options)), process_(std::move(process)) {}

  [[nodiscard]] bool connect();
  [[nodiscard]] crdt::Result<void> send(const char* command, const nlohmann::json& body);
  [[nodiscard]] crdt::Result<nlohmann::json> answer(std::chrono::milliseconds timeout);
  void take_values();
  [[nodiscard]] crdt::Error failed(const std::string& what) const;

  Options options_;
  ChildProcess process_;
  int socket_ = -1;
  std::uint64_t sequence_ = 0;  // The sequence number of the last request.
  std::uint64_t stream_ = 0;    // The sequence number of the event subscription.
  bool awaiting_response_ = false;
  std::string bytes_;  // Received bytes that do not form a complete value yet.
  std::vector<nlohmann::json> values_;
};

}  // namespace node::bench
