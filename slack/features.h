// The features of this release.
#pragma once

#include <set>
#include <string_view>

#include "slack/feature/feature.h"

namespace slack {

[[nodiscard]] Features make_features();

// Returns the OAuth scopes that the app's bot token needs for all features.
[[nodiscard]] std::set<std::string_view> bot_scopes();

}  // namespace slack
