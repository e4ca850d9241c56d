// The Web API methods that the fake Slack knows, from docs.slack.dev/reference/methods and the rate
// limit tiers in slackapi/java-slack-sdk.
#pragma once

#include <string_view>

namespace slack::fake {

struct MethodInfo {
  std::string_view name;
  int per_minute = 0;
  // Empty if any token may call it. SlackWebApi replaces "channels:" by the channel's own kind.
  std::string_view scope{};
  bool accepts_json = true;
};

// Returns nullptr for an unknown method.
[[nodiscard]] const MethodInfo* find_method(std::string_view name);

}  // namespace slack::fake
