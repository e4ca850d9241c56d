// Installs the app through OAuth, and rotates and revokes its tokens. See docs/guides/slack-app.md.
#pragma once

#include <memory>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::install {

// `scopes` are those that the other features need.
[[nodiscard]] std::unique_ptr<Feature> make_feature(Scopes scopes);

}  // namespace slack::install
