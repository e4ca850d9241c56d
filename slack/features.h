// The features of this release.
#pragma once

#include <set>
#include <string_view>

#include "slack/workspace/feature/slack_feature.h"

namespace slack {

// Each webhook endpoint adds a feature.
[[nodiscard]] Features make_features(const AppSettings& settings = {});
// Whether make_features() returns the same features for both.
[[nodiscard]] bool has_same_features(const AppSettings& a, const AppSettings& b);

// What the node must know of the features' settings.
[[nodiscard]] bool sends_heartbeat(const AppSettings& settings);
[[nodiscard]] bool fetches_private_addresses(const AppSettings& settings);  // For pictures.
// The response that tells the console how people can sign in without Slack.
[[nodiscard]] nlohmann::json sign_in_methods(const AppSettings& settings,
                                             const std::string& console_url);

// The hooks of all features.
[[nodiscard]] const Hooks& app_hooks();

// Returns the OAuth scopes that the app needs for all features.
[[nodiscard]] Scopes app_scopes();
[[nodiscard]] inline std::set<std::string_view> bot_scopes() { return app_scopes().bot; }

}  // namespace slack
