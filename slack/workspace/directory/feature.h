// Keeps the directory of Slack users current, so that names and sign-ins work while Slack is down.
#pragma once

#include <memory>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::directory {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::directory
