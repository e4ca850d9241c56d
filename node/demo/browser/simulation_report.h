// Runs the simulator once, in the background, for the demo's page.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <utility>

#include "node/process/child_process.h"

namespace node::cli {

class SimulationReport {
 public:
  explicit SimulationReport(std::filesystem::path folder) : folder_(std::move(folder)) {}
  ~SimulationReport();

  // Starts the run if necessary. Returns its web page, or nothing until it has ended. After an
  // error, the next call tries again.
  [[nodiscard]] crdt::Result<std::optional<std::string>> page();

 private:
  std::filesystem::path folder_;
  std::optional<ChildProcess> process_;
};

}  // namespace node::cli
