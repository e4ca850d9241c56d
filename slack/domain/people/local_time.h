// The time of day where each user is, from the directory. An unknown time zone counts as UTC.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "slack/base/text/shown_time.h"
#include "slack/runtime/feature/context.h"

namespace slack::users {

// A night, by a person's own clock, for every figure that counts pages or hours.
inline constexpr std::chrono::hours kNightFrom{22};
inline constexpr std::chrono::hours kNightUntil{6};

// Returns Monday 00:00 of the week that has `time`.
[[nodiscard]] crdt::WallTime start_of_week(crdt::WallTime time);

// Returns a function that gives the zone's offset from UTC at an instant. For a zone that this peer
// does not know, it gives `current`, or is empty without that. The context must outlive it.
[[nodiscard]] std::function<std::chrono::seconds(crdt::WallTime)> zone_offset(
    const FeatureContext& context, const std::string& zone,
    std::optional<std::chrono::seconds> current = {});

// See home_zone().
[[nodiscard]] std::string zone_of(FeatureContext& context, const std::string& user);

// An empty or unknown zone counts as UTC. The context must outlive the result.
[[nodiscard]] ReaderClock clock_in(const FeatureContext& context, const std::string& zone);
[[nodiscard]] ReaderClock clock_of(FeatureContext& context, const std::string& user);
// "Mon 2 Mar 09:14 (Europe/Berlin)". It names the zone, since someone else may have chosen it.
[[nodiscard]] std::string zoned_text(const FeatureContext& context, const std::string& zone,
                                     crdt::WallTime time);

// Reads each user's time zone once. The context must outlive it.
class LocalClocks {
 public:
  explicit LocalClocks(FeatureContext& context) : context_(context) {}

  // Returns what the user's clock shows at `time`, as if that were UTC.
  [[nodiscard]] crdt::WallTime local(const std::string& user, crdt::WallTime time);
  [[nodiscard]] bool is_night(const std::string& user, crdt::WallTime time);
  // Monday to Friday, from 09:00 to 17:00.
  [[nodiscard]] bool is_working_time(const std::string& user, crdt::WallTime time);

 private:
  FeatureContext& context_;
  std::map<std::string, std::string> zones_;
};

}  // namespace slack::users
