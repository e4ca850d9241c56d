// The public status page: its listener, its API and its copy in S3.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::status_page {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::status_page
