// Takes presses of the buttons in a page's direct message.
#pragma once

#include <memory>

#include "slack/domain/alert/own_pages.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::direct_pages {

[[nodiscard]] std::unique_ptr<Feature> make_feature(
    std::shared_ptr<const alerts::PageDirectory> pages);

}  // namespace slack::direct_pages
