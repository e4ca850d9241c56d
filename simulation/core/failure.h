// A violated property, as reported by a run.
#pragma once

#include <optional>
#include <string>

#include "simulation/core/virtual_time.h"

namespace simulation {

struct Failure {
  std::string kind;      // "safety", "liveness", "bounds", "crash", "determinism", "unknown"
  std::string property;  // Identifies the check. Failures with equal properties count as the same.
  std::string detail;
  Time at{};

  bool operator==(const Failure&) const = default;
};

// Keeps only the first failure of a run, because later ones may be its consequences.
class Verdict {
 public:
  void fail(Failure failure) {
    if (!failure_) failure_ = std::move(failure);
  }
  [[nodiscard]] const std::optional<Failure>& failure() const { return failure_; }

 private:
  std::optional<Failure> failure_;
};

}  // namespace simulation
