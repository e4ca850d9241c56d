// The numbers by which peers tell each other's releases apart.
#pragma once

#include <cstdint>
#include <string_view>

namespace slack {

// Every peer runs this feature, and announces the number of its release as the feature's version.
inline constexpr std::string_view kReleaseFeature = "alerts";

inline constexpr std::uint16_t kReleaseNumber = 7;

// The one other release that may run in the same cluster, during a rolling upgrade. A peer with a
// lower number gets no link.
inline constexpr std::uint16_t kPreviousRelease = 6;
inline constexpr std::string_view kPreviousReleaseName = "0.6.0";

}  // namespace slack
