// The interface through which a feature asks for incident statistics.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "slack/domain/incident/fold/stats.h"

namespace slack::incident {

struct StatsRequest {
  std::int64_t since = 0;  // Counts the incidents declared at this Unix time or later.
  std::string installation;
  bool with_default = false;           // Also counts the incidents of kDefaultWorkspace.
  std::chrono::milliseconds patience;  // How long the source may wait for complete figures.
  std::string user{};                  // Only the private incidents that this user may see count.
  bool with_unknown = false;           // Also counts the incidents whose privacy is unknown.
};

struct StatsAnswer {
  Stats stats;
  bool partial = false;  // The source is still reading the history.
};

class StatsSource {
 public:
  virtual ~StatsSource() = default;

  // Calls `done` during a later tick, or never if the source is overloaded or its data is corrupt.
  virtual void ask_stats(const StatsRequest& request, std::function<void(StatsAnswer)> done) = 0;
};

}  // namespace slack::incident
