// Publishes this peer's place, and probes the cluster's public addresses.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::sites {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::sites
