// Archives the channels that Muster has created, Settings::archive_after their last resolution.
//
// It walks all incidents a few times a day, and keeps nothing in memory between two of them.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::chat {

[[nodiscard]] std::unique_ptr<Feature> make_archiver();

}  // namespace slack::chat
