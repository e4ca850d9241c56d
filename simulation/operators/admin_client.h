// Sends requests to the admin API of simulated nodes, and records them for the audit check.
#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>

#include "simulation/audit/ledger.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/scheduler.h"

namespace simulation {

class AdminClient {
 public:
  AdminClient(Cluster& cluster, Scheduler& scheduler) : cluster_(cluster), scheduler_(scheduler) {}

  struct Response {
    int status = 0;  // 0 if there was no response.
    nlohmann::json body;
    std::string cookie{};  // The name and value that it sets.
    std::string location{};

    [[nodiscard]] std::string error_text() const;  // The error in the response, or "no answer".
    // Whether the status shows that the token was accepted or refused.
    [[nodiscard]] bool shows_authentication() const { return status == 200 || status == 401; }
  };
  using OnResponse = std::function<void(const Response&)>;
  struct Question {
    std::string method;
    std::string target;
    nlohmann::json body;  // A string is sent as it is.
    std::string token = kOperatorToken;
    std::string idempotency_key{};
    std::string cookie{};  // Sent instead of the token.
  };

  // Calls `then` once: with the response, or without one after five seconds.
  void ask(NodeIndex peer, const Question& question, OnResponse then);
  // Knows every request that ask() has sent, and its answer.
  [[nodiscard]] const AuditLedger& audit_ledger() const { return audit_ledger_; }

 private:
  Cluster& cluster_;
  Scheduler& scheduler_;
  AuditLedger audit_ledger_;
  std::uint64_t requests_sent_ = 0;
};

}  // namespace simulation
