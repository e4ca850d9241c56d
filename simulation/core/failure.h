// The result of a run's checks.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "simulation/core/checks.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

struct Failure {
  Check check;  // Two failures of one check count as the same failure.
  std::string detail;
  Time at{};
  FailureKind kind = info_of(check).kind;

  bool operator==(const Failure&) const = default;
};

// Returns the check that failed, if any.
[[nodiscard]] inline std::optional<Check> check_of(const std::optional<Failure>& failure) {
  return failure ? std::optional(failure->check) : std::nullopt;
}

// Keeps the first failure of a run, because later ones may be its consequences.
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
