// SlackLimits: how many calls of each Web API method the pretend Slack takes.
//
// Shape    a minute's worth may come at once, then they are spread out; a channel takes a message a
//          second, and a few at once. Counted for each method, and here for one app in one
//          workspace.
// Source   docs.slack.dev/apis/web-api/rate-limits; the tiers that slackapi/java-slack-sdk lists.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"

namespace slack::fake {

class SlackLimits {
 public:
  static constexpr int kMessagesAtOnce = 5;  // "Short bursts" in a channel; Slack says no number.
  static constexpr int kProfileUpdatesPerMinute = 10;  // Of one user's profile.

  // Zero: the call is taken, and counted. Else for how long none will be.
  // `subject` is the channel of a message or the user of a profile. REQUIRES a known method.
  [[nodiscard]] std::chrono::seconds take(crdt::WallTime now, std::string_view method,
                                          std::string_view subject);

  // Calls a minute.
  [[nodiscard]] static int per_minute(std::string_view method);

 private:
  [[nodiscard]] std::chrono::seconds spend(crdt::WallTime now, const std::string& key, int rate,
                                           int burst);

  std::map<std::string, crdt::WallTime, std::less<>> spent_until_;
};

}  // namespace slack::fake
