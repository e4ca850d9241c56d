// Pages whoever is on call, and takes their answer. See docs/design/paging.md.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::paging {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::paging
