// Compares the converged state with the commands, their answers and their request records.
// simulation/check/oracle.h lists what is not a failure.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "simulation/check/command_log.h"
#include "simulation/check/history.h"
#include "simulation/check/late_writes.h"
#include "simulation/check/lost_data.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"

namespace simulation {

class ConvergedChecker {
 public:
  // `at` is the time that failures report.
  ConvergedChecker(const CommandLog& log, LostData& lost, Coverage& coverage, Verdict& verdict,
                   Time at)
      : log_(log), lost_(lost), coverage_(coverage), verdict_(verdict), at_(at) {}

  // `rest` are the stores of permanently broken nodes. What only they hold is added to `lost`.
  void check(const StoreView& converged, const VisibleValues& shown,
             const std::vector<StoreView>& rest);

 private:
  void check_acknowledged(const TimelineCounts& recorded, const History::Details& details,
                          const std::vector<StoreView>& rest);
  void check_records(const TimelineCounts& recorded, const History& history,
                     const History::Details& details);
  void check_effect(std::size_t command, const std::vector<slack::incident::Detail>& details);
  void check_all_done(std::size_t command, const std::vector<slack::incident::Detail>& details,
                      const History& history);
  void check_presses(const History::Details& details);
  void check_model(const StoreView& converged, const History& history, const LateWrites& late);
  void check_value(const std::string& key, const crdt::Leaf& leaf, const History& history,
                   const LateWrites& late);
  void check_shown(const StoreView& converged, const VisibleValues& shown, const History& history,
                   const History::Details& details);
  void check_history(const History& history);
  void check_tasks_kept(const StoreView& converged, const std::vector<StoreView>& rest);
  void check_labels(const StoreView& converged, const std::vector<StoreView>& rest);
  void fail(Check check, std::string detail) { verdict_.fail({check, std::move(detail), at_}); }

  const CommandLog& log_;
  LostData& lost_;
  Coverage& coverage_;
  Verdict& verdict_;
  Time at_;
};

}  // namespace simulation
