// Prints the progress and the results of a campaign.
#pragma once

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "simulation/cli/arguments.h"
#include "simulation/cli/campaign.h"

namespace simulation {

class Console {
 public:
  // `arguments` and `request` must outlive this object.
  Console(const Arguments& arguments, const WorkerRequest& request, std::string commit)
      : arguments_(arguments),
        request_(request),
        commit_(std::move(commit)),
        began_(std::chrono::steady_clock::now()) {}

  void show(const Report& report, const Totals& totals);
  void end(const Totals& totals);
  // Prints the required coverage points that were never reached. Returns true if there are none.
  bool show_unreached_points(const Coverage& coverage);
  // Prints the checks that never ran. Returns true if there are none.
  bool show_unused_checks(const Coverage& coverage);

 private:
  void explain(const Report& report);
  void progress(const Totals& totals);
  void clear_progress();

  const Arguments& arguments_;
  const WorkerRequest& request_;
  std::string commit_;
  std::chrono::steady_clock::time_point began_;
  std::set<Check> seen_;               // The checks of which a failure has been shown.
  std::vector<std::uint64_t> failed_;  // The first seeds that failed.
  bool progress_shown_ = false;
};

}  // namespace simulation
