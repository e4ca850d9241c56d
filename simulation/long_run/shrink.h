// Removes the parts of a story that a breach does not need: events, problems, senders, every
// optional part of the configuration, and the time in which nothing happens.
#pragma once

#include <cstdint>

#include "simulation/long_run/run.h"

namespace simulation::long_run {

inline constexpr std::uint64_t kStoryTriesMax = 2'000;

// Returns the outcome of a story that still breaks the promise. REQUIRES that `failed` does.
[[nodiscard]] Outcome shrink_story(Outcome failed, Promise promise);

}  // namespace simulation::long_run
