// Runs the steps of one self-test in turn, and stores their results.
#pragma once

#include <cstddef>
#include <vector>

#include "slack/workspace/selftest/script.h"

namespace slack::selftest {

class Driver {
 public:
  // With `only_cleans_up`, it takes over a run that another driver has abandoned.
  Driver(FeatureContext& context, Run run, Script script, bool only_cleans_up);
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;

  [[nodiscard]] const std::string& id() const { return trial_.run.plan.id; }
  // Call it a few times a second. Returns false once the run has ended and no call is in flight.
  [[nodiscard]] bool advance();

 private:
  void begin(const Step& step);

  Trial trial_;
  std::vector<Step> steps_;
  std::size_t next_ = 0;
  bool is_busy_ = false;  // The step before `next_` has not finished.
  bool only_cleans_up_;
};

}  // namespace slack::selftest
