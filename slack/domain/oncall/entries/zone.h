// Converts between instants and the clock times of a time zone.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

using LocalTime = std::chrono::local_seconds;

// A zone that this peer does not know behaves like UTC.
class Zone {
 public:
  Zone(std::string name, ZoneLookup lookup) : name_(std::move(name)), lookup_(std::move(lookup)) {}

  [[nodiscard]] bool known() const;
  [[nodiscard]] LocalTime local_time(crdt::WallTime time) const;
  // Returns the first instant at which the clocks show this time or a later one. That is the moment
  // of the jump for a time that is skipped, and the first pass for one that is repeated.
  [[nodiscard]] crdt::WallTime instant(LocalTime local);
  // Returns the clock times that are skipped, at least those between these two.
  [[nodiscard]] std::vector<std::pair<LocalTime, LocalTime>> skipped_times(LocalTime from,
                                                                           LocalTime to);

 private:
  [[nodiscard]] std::chrono::seconds offset_at(std::chrono::seconds since_epoch) const;
  [[nodiscard]] std::chrono::seconds offset_on(std::chrono::days day);
  // REQUIRES that the offset changes exactly once between these times.
  [[nodiscard]] std::chrono::seconds change_between(std::chrono::seconds early,
                                                    std::chrono::seconds late) const;

  std::string name_;
  ZoneLookup lookup_;
  std::map<std::chrono::days, std::chrono::seconds> offsets_;  // At midnight in UTC.
  std::map<std::chrono::days, LocalTime> changes_;  // Those that skipped_times() has found.
};

}  // namespace slack::oncall
