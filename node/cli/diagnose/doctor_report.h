// The result of `muster doctor`, as text and as JSON.
#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/findings/finding.h"

namespace node::cli {

struct DoctorReport {
  std::string peer;
  bool running = false;
  std::string not_ready;  // The reason that /readyz gives, or empty.
  Findings findings;
  std::vector<std::string> checked;  // The subjects of the checks that ran.
  // What the peers report about themselves, as in GET /api/v1/cluster.
  nlohmann::json peers = nlohmann::json::array();
  nlohmann::json peer_findings = nlohmann::json::array();

  void add(const Findings& more) { append_findings(findings, more); }
  void add_problem(std::string code, std::string what, std::string todo);
  // Takes the response of that route. REQUIRES that `findings` is complete.
  void add_reports(const nlohmann::json& cluster);

  // True if all findings of this peer are notes.
  [[nodiscard]] bool healthy() const;
  // The same for the findings of all peers.
  [[nodiscard]] bool cluster_healthy() const;

  // Both list problems before notes.
  [[nodiscard]] nlohmann::json to_json() const;
  // Wraps lines at `columns`, unless that is 0.
  [[nodiscard]] std::string to_text(std::size_t columns) const;
};

}  // namespace node::cli
