// Sends signed requests over persistent connections and measures their latency.
//
// In a closed loop, each connection sends its next request as soon as it has a response. In an open
// loop, requests become due at a fixed rate. A request that finds no idle connection waits, and its
// latency counts from the time it was due, which avoids coordinated omission.
//
// A status other than 200, a lost connection and a missing response each count as one error. The
// run ends early if the server stops accepting connections.
//
// The generator uses one thread and one epoll instance. A request costs one send, one receive and
// two clock reads. Not thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "node/bench/load/answer.h"
#include "node/bench/load/latency.h"
#include "node/bench/load/signed.h"

namespace node::bench {

struct LoadResult {
  std::uint64_t sent = 0;  // Includes requests that got no response.
  std::uint64_t completed = 0;
  std::uint64_t errors = 0;
  std::string first_error;
  double seconds = 0;  // From the first request to the last response.
  Latencies latencies;

  [[nodiscard]] double requests_per_second() const {
    return seconds > 0 ? static_cast<double>(completed) / seconds : 0;
  }
};

class LoadGenerator {
 public:
  static constexpr std::size_t kConnectionsMax = 4096;      // The server's default limit.
  static constexpr std::chrono::seconds kDrainTimeout{10};  // Far above Slack's own timeout.

  struct Plan {
    std::chrono::microseconds duration{std::chrono::seconds(10)};
    double rate = 0;  // Requests per second in an open loop, or 0 for a closed loop.
  };

  // REQUIRES 0 < connections <= kConnectionsMax
  [[nodiscard]] static crdt::Result<std::unique_ptr<LoadGenerator>> connect(
      const std::string& host, std::uint16_t port, std::size_t connections);
  ~LoadGenerator();

  LoadGenerator(const LoadGenerator&) = delete;
  LoadGenerator& operator=(const LoadGenerator&) = delete;

  // Sends `requests` in order, until the duration is over or none are left.
  [[nodiscard]] LoadResult run(const SignedRequests& requests, const Plan& plan);

 private:
  struct Connection {
    int socket = -1;
    bool busy = false;
    crdt::Instant due;  // When the request in flight was due.
    AnswerReader answer;
  };

  LoadGenerator(std::string host, std::uint16_t port);

  [[nodiscard]] crdt::Result<void> open(std::size_t index);
  void start_due(crdt::Instant now);
  void send(std::size_t index, crdt::Instant due);
  void on_readable(std::size_t index);
  void answered(std::size_t index);
  void failed(std::size_t index, const std::string& why);
  void give_up_waiting();
  void wait(crdt::Instant now);
  [[nodiscard]] crdt::Instant due_at(std::uint64_t arrival) const;
  [[nodiscard]] bool has_more(crdt::Instant now) const;

  std::string host_;
  std::uint16_t port_;
  int epoll_ = -1;
  std::vector<Connection> connections_;
  std::vector<char> buffer_;

  // The state of the current run.
  const SignedRequests* requests_ = nullptr;
  Plan plan_;
  std::uint64_t planned_ = 0;  // The most requests that this run may send.
  crdt::Instant began_;
  crdt::Instant ends_;
  std::vector<std::size_t> idle_;
  std::size_t busy_ = 0;
  bool unreachable_ = false;
  LoadResult result_;
};

}  // namespace node::bench
