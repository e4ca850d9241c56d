// Shows a long command's progress on standard error: a bar on a terminal, and otherwise an
// occasional line.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "crdt/base/instant.h"

namespace node::cli {

class Progress {
 public:
  static constexpr std::chrono::milliseconds kBarEvery{100};
  static constexpr std::chrono::seconds kLineEvery{10};

  // `label` is the prefix of each line, such as "backup".
  explicit Progress(std::string label);
  ~Progress();  // Ends the bar's line.

  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  // `total` may be an estimate. `bytes` is omitted if it is 0.
  void show(std::uint64_t done, std::uint64_t total, std::uint64_t bytes);

 private:
  std::string label_;
  bool terminal_;
  bool drawn_ = false;
  crdt::Instant next_;
};

}  // namespace node::cli
