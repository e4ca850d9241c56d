// Checks the audit log against what the admin API answered to the simulated operators.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "node/audit/entry.h"
#include "simulation/cluster/machine.h"

namespace simulation {

// Returns all entries in a store. REQUIRES no open transaction.
[[nodiscard]] std::vector<node::AuditEntry> audit_entries_of(node::Store& store);

class AuditLedger {
 public:
  // `store_generation` is that of the peer that gets the request.
  void sent(const node::HttpRequest& request, NodeIndex peer, std::uint64_t store_generation);
  void answered(const node::Uuid& request, int status, const nlohmann::json& body);

  // Describes the first violation in one peer's log:
  // 1. No request has two entries.
  // 2. A request that was refused, changed nothing or is not audited has none.
  // 3. An acknowledged change has one, if `survivors` lists its peer with the same store
  //    generation.
  // 4. An entry names the peer and the action of its request.
  [[nodiscard]] std::optional<std::string> violation(
      const std::vector<node::AuditEntry>& log,
      const std::map<NodeIndex, std::uint64_t>& survivors) const;

  // Checks the logs of the converged `peers`. After a VM rollback, which can lose acknowledged
  // changes on any peer, pass false for `durable`.
  [[nodiscard]] std::optional<std::string> check(Machines& machines,
                                                 const std::vector<NodeIndex>& peers,
                                                 bool durable) const;

  // Returns the number of requests, other than reads, that were sent.
  [[nodiscard]] std::size_t size() const { return requests_.size(); }

 private:
  enum class Expected { kNone, kOptional, kOne };

  struct Request {
    std::string line;    // "POST /apply".
    std::string action;  // The start of the action. Empty if the route is not audited.
    NodeIndex peer = 0;
    std::uint64_t store_generation = 0;
    Expected expected = Expected::kOptional;
  };

  [[nodiscard]] static Expected expected_of(const std::string& action, int status,
                                            const nlohmann::json& body);

  std::map<std::string, Request> requests_;  // By UUID.
};

}  // namespace simulation
