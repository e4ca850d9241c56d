// A feature's unfinished work and its metrics, as shown to operators.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "slack/runtime/feature/metrics.h"

namespace slack {

// The incidents whose channel Slack has not created yet.
struct WaitingChannels {
  std::size_t count = 0;
  std::chrono::seconds longest_wait{0};
  std::string error{};  // The last failure of one of them, if this peer knows of one.
};

struct Backlog {
  std::size_t waiting = 0;
  // Slack's error code, by "<installation>" or "<installation>/<channel>".
  std::map<std::string, std::string> refused;
  std::set<std::string> missing_scopes;
  WaitingChannels channels{};
  std::vector<Gauge> gauges{};
  std::vector<LabelledCounter> counters{};
  std::vector<Histogram> histograms{};
};

}  // namespace slack
