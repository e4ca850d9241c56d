// Throttles a recurring log line: it is logged at once, then at most once per kQuiet with a count.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

#include "crdt/base/instant.h"

namespace gossip {

class LogThrottle {
 public:
  static constexpr std::chrono::minutes kQuiet{10};  // An unknown peer dials every few seconds.
  static constexpr std::size_t kLinesMax = 64;       // The least recently logged line is evicted.

  // Returns how often `line` has occurred since it was last logged, including this time. Returns 0
  // if it is too early to log it again.
  [[nodiscard]] std::uint64_t due(crdt::Instant now, const std::string& line);

 private:
  struct Entry {
    crdt::Instant at;
    std::uint64_t occurrences = 0;  // Occurrences since it was last logged.
  };

  void make_room();

  std::map<std::string, Entry> lines_;
};

}  // namespace gossip
