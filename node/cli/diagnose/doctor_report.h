// The result of `muster doctor`, as text and as JSON.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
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

  void add(const Findings& more) { append_findings(findings, more); }
  void add_problem(std::string code, std::string what, std::string todo);

  // True if all findings are notes.
  [[nodiscard]] bool healthy() const;

  // Both list problems before notes.
  [[nodiscard]] nlohmann::json to_json() const;
  // Wraps lines at `columns`, unless that is 0.
  [[nodiscard]] std::string to_text(std::size_t columns) const;
};

}  // namespace node::cli
