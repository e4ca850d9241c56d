// The allowance for wrong clocks in decisions to discard something because of its age.
#pragma once

#include <chrono>

namespace slack {

// Nothing is lost because a peer's clock is wrong by up to this much. It covers a wrong date.
inline constexpr std::chrono::hours kClockErrorMax{25};

}  // namespace slack
