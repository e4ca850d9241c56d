// The incident feature: the /ir command and the buttons on a board.
#pragma once

#include <memory>

#include "slack/feature/feature.h"

namespace slack::incident {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::incident
