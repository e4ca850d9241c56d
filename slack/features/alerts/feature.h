// The feature that receives alerts over HTTP. See docs/guides/alerts.md.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::alerts {

[[nodiscard]] std::unique_ptr<Feature> make_alert_feature();

}  // namespace slack::alerts
