// Exports and imports, as in `muster export` and `muster import`.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "simulation/cluster/store_view.h"
#include "simulation/operators/step_context.h"

namespace simulation {

class FileSteps {
 public:
  explicit FileSteps(const StepContext& run) : run_(run) {}

  void write_file(std::size_t step);
  void import_file(std::size_t step);

  // Returns the contents of exports that are still to be imported. That data survives a lost disk.
  [[nodiscard]] std::vector<Outline> files_to_import() const;

 private:
  struct File {
    nlohmann::json lines;
    Outline outline;
  };

  const StepContext& run_;
  std::map<std::string, File> files_;
};

}  // namespace simulation
