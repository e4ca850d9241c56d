// The features of this release.
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "slack/feature/slack_feature.h"

namespace slack {

inline constexpr std::string_view kAppliedKey = "incident/applied";  // Describes the last apply.

// Each webhook endpoint adds a feature.
[[nodiscard]] Features make_features(const std::vector<WebhookEndpoint>& webhooks = {});

// The hooks of all features.
[[nodiscard]] const Hooks& app_hooks();

// The response that tells the console how people can sign in without Slack.
[[nodiscard]] nlohmann::json sign_in_methods(const AppSettings& settings);

// Returns the OAuth scopes that the app needs for all features.
[[nodiscard]] Scopes app_scopes();
[[nodiscard]] inline std::set<std::string_view> bot_scopes() { return app_scopes().bot; }

}  // namespace slack
