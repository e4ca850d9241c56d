// Distinct profile photos of a realistic size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "crdt/base/hash64.h"
#include "node/demo/harness/sample_photo.h"

namespace tests {

// Returns a JPEG that a peer stores unchanged. At the defaults it takes about 90 kB.
inline std::string noisy_photo(std::uint64_t seed,
                               std::size_t side = node::cli::kSamplePhotoPixels) {
  constexpr int kQuality = 50;
  const std::uint64_t tint = crdt::mix64(seed + 1);
  const auto color_at = [&](std::size_t x, std::size_t y) {
    const std::uint64_t noise = crdt::mix64(tint + y * side + x) % 160;
    const auto level = [&](int shift) {
      return static_cast<std::uint8_t>(noise + (tint >> shift) % 96);
    };
    return node::Rgb{level(0), level(16), level(32)};
  };
  return node::encode_jpeg(node::paint_image(side, side, color_at), kQuality);
}

}  // namespace tests
