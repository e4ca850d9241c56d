// Serves the alerts' histories, the search among their firings, and the figures for Insights.
#pragma once

#include <memory>

#include "slack/domain/alert/own_pages.h"
#include "slack/runtime/feature/feature.h"

namespace slack::history {

[[nodiscard]] std::unique_ptr<Feature> make_feature(
    std::shared_ptr<alerts::PageDirectory> directory);

}  // namespace slack::history
