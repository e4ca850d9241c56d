// The fake Slack's rate limits for each Web API method, for one app in one workspace.
//
// A minute's allowance of calls may arrive at once. Further calls must be spread out. A channel
// accepts one message per second, with a small burst.
//
// Sources: docs.slack.dev/apis/web-api/rate-limits and the tiers in slackapi/java-slack-sdk.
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
