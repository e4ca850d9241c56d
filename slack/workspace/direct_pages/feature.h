// Takes presses of the Acknowledge button in a page's direct message.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::direct_pages {

// Takes the value of a page's button, and returns markup for the user.
using AnswerPress = std::string (*)(FeatureContext&, std::string_view value,
                                    const RequestOrigin& press);

[[nodiscard]] std::unique_ptr<Feature> make_feature(AnswerPress answer);

}  // namespace slack::direct_pages
