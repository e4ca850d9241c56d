// A user's state as it is shown to that user and to operators.
#pragma once

#include <string>
#include <vector>

#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/persona/model/problems.h"

namespace slack::persona {

struct Overview {
  Overview(FeatureContext& context, const Account& account, const User& shown);

  // Returns "pending", "active", "paused" or "disconnecting".
  [[nodiscard]] std::string_view state() const;

  const User& user;
  bool connected = false;
  crdt::WallTime now;        // Slack's time, and not before the user's consent.
  std::string consent_link;  // Empty if OAuth is not set up.
  std::vector<Problem> problems;
};

}  // namespace slack::persona
