#include "gossip/link/log_throttle.h"

#include <algorithm>
#include <utility>

namespace gossip {

std::uint64_t LogThrottle::due(crdt::Instant now, const std::string& line) {
  const auto found = lines_.find(line);
  if (found == lines_.end()) {
    make_room();
    lines_.emplace(line, Entry{now, 0});
    return 1;
  }
  Entry& entry = found->second;
  ++entry.occurrences;
  if (now < entry.at + kQuiet) return 0;
  entry.at = now;
  return std::exchange(entry.occurrences, 0);
}

void LogThrottle::make_room() {
  if (lines_.size() < kLinesMax) return;
  lines_.erase(std::min_element(lines_.begin(), lines_.end(), [](const auto& a, const auto& b) {
    return a.second.at < b.second.at;
  }));
}

}  // namespace gossip
