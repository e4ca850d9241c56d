// Takes presses of the Acknowledge button in a page's direct message.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::direct_pages {

// Acknowledges the pages of a token that was sent to `user`. Returns a plain sentence for the user.
using Acknowledge = std::string (*)(FeatureContext&, std::string_view token, std::string_view user);

[[nodiscard]] std::unique_ptr<Feature> make_feature(Acknowledge acknowledge);

}  // namespace slack::direct_pages
