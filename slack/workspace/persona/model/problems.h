// Describes what keeps a user's personas from working. Messages, /persona and the admin API all
// show these texts.
#pragma once

#include <string>
#include <vector>

#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/settings.h"
#include "slack/workspace/feature/account.h"
#include "slack/workspace/persona/model/plan.h"

namespace slack::persona {

struct Problem {
  std::string topic;
  std::string cause;  // The user is told once for each topic, and again if the cause changes.
  std::string text;   // Plain text.
  bool needs_consent = false;
};

[[nodiscard]] std::vector<Problem> profile_problems(const User& user, const ProfilePlan& plan);
// Returns the failed imports that the user asked for.
[[nodiscard]] std::vector<Problem> picture_problems(const User& user);
// Returns the missing emoji that the user entered.
[[nodiscard]] std::vector<Problem> emoji_problems(const User& user);
// Returns the user's commands that crossed in a partition, with what has come of them.
[[nodiscard]] std::vector<Problem> crossing_problems(const User& user, const Decisions& all);
[[nodiscard]] Problem missing_consent(const User& user);

// Returns the link at which a user grants access, or "" if OAuth is not set up.
[[nodiscard]] std::string consent_url(const AppSettings& settings, const std::string& installation);

}  // namespace slack::persona
