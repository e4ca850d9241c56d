// Profile photos for the demo, tests and benchmarks.
#pragma once

#include <cstddef>
#include <string>

#include "node/picture/encode.h"

namespace node::cli {

inline constexpr std::size_t kSamplePhotoPixels = 512;  // The smallest side that Slack accepts.

// Returns a JPEG in one color. A peer stores it unchanged, so photos can be compared as bytes.
[[nodiscard]] inline std::string sample_photo(Rgb color) {
  return encode_jpeg(solid_image(kSamplePhotoPixels, kSamplePhotoPixels, color));
}

}  // namespace node::cli
