// Takes the requests that Slack sends about a run's channels, on whichever peer they arrive.
#pragma once

#include <string>
#include <string_view>

#include "slack/workspace/feature/slack_feature.h"
#include "slack/workspace/selftest/run.h"

namespace slack::selftest {

inline constexpr std::string_view kActionPrefix = "selftest:";

// The steps whose results are stored here.
inline constexpr const char* kRequestsStep = "requests";
inline constexpr const char* kCommandStep = "command";
inline constexpr const char* kButtonStep = "button";
inline constexpr const char* kFormStep = "form";
inline constexpr const char* kShortcutStep = "shortcut";
inline constexpr std::string_view kEventStepPrefix = "event ";

[[nodiscard]] bool concerns(const Request& request, const Run& run);
// REQUIRES concerns().
[[nodiscard]] Outcome take_request(FeatureContext& context, const Request& request, const Run& run);
// Ignores an arrival that names none of the run's channels.
void take_arrival(FeatureContext& context, const Arrival& arrival, const Run& run);

// The message that asks the person to act. Its button opens a form.
[[nodiscard]] MessageText instructions_for(const Run& run);

}  // namespace slack::selftest
