// Draws the part of a story that does not depend on Muster: the configuration, the monitors, the
// failures, and what operators and providers do. People's answers are added during the run.
#pragma once

#include <cstdint>

#include "simulation/long_run/story/story.h"

namespace simulation::long_run {

inline constexpr std::uint64_t kOutagesPerMonth = 200;

// Even seeds keep the default settings, and every third seed has Slack.
[[nodiscard]] Story draw_story(std::uint64_t seed, Duration length, int peers = 1);

}  // namespace simulation::long_run
