// Prints a benchmark's progress to standard error. Prints nothing during the first kSilentPeriod.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "crdt/base/instant.h"

namespace node::bench {

class BenchProgress {
 public:
  static constexpr std::chrono::seconds kSilentPeriod{3};
  static constexpr std::chrono::seconds kLineEvery{5};

  // `bench` is the prefix of each line.
  explicit BenchProgress(std::string bench);

  // Starts the part named `what`.
  void part(std::string what);

  // Prints the progress of the current part, at most once per kLineEvery.
  void show(std::uint64_t done, std::uint64_t total);

 private:
  void print_line(const std::string& text, crdt::Instant now);

  std::string bench_;
  std::string part_;
  crdt::Instant began_;
  crdt::Instant next_;
};

}  // namespace node::bench
