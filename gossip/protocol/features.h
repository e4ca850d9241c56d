// The application features that a peer runs, as announced to other peers.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace gossip {

// Versions by feature name. Versions start at 1.
using FeatureVersions = std::map<std::string, std::uint16_t, std::less<>>;

// These limits keep a membership update about 100 peers far below the frame size.
inline constexpr std::size_t kFeaturesMax = 64;
inline constexpr std::size_t kFeatureNameBytesMax = 32;

// The lowest version of a feature that a peer must announce to get a link.
struct MinimumVersion {
  std::string feature;
  std::uint16_t version = 0;  // 0 admits every peer.
  std::string explanation;    // Tells the operator what a lower version means, and what to do.
};

// Returns 0 if the feature is absent.
[[nodiscard]] inline std::uint16_t version_of(const FeatureVersions& features,
                                              std::string_view name) {
  const auto found = features.find(name);
  return found == features.end() ? 0 : found->second;
}

}  // namespace gossip
