// Measures the turns of the event loop. No page is sent while one is running.
#pragma once

#include <optional>
#include <string>

#include "node/core/event.h"
#include "node/telemetry/prometheus.h"

namespace node {

class LoopMonitor {
 public:
  void begin_turn(crdt::Instant now);
  void end_step(crdt::Instant now, const Event& event);
  // Returns a line for the log if the turn was slow, at a bounded rate.
  [[nodiscard]] std::optional<std::string> end_turn(crdt::Instant now);

  [[nodiscard]] std::string to_prometheus() const;

 private:
  // Returns whether the step that ends now is the longest of its turn, and worth naming.
  [[nodiscard]] bool ends_longest_step(crdt::Instant now);

  DurationHistogram turns_;
  crdt::Instant turn_began_;
  crdt::Instant step_began_;
  crdt::Instant::duration longest_step_{};
  std::string cause_;
  crdt::Instant::duration
      logged_{};  // The last turn that was. A much longer one is logged at once.
  crdt::Instant quiet_until_ = crdt::Instant::min();
};

}  // namespace node
