// Operations on square images. Metadata that cannot be read leaves an image unchanged.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "node/picture/image.h"

namespace node {

// Uses a Catmull-Rom filter.
[[nodiscard]] RgbImage resize_square(const RgbImage& square, std::size_t side);

void apply_exif_orientation(RgbImage& square, std::string_view exif);

// Converts to sRGB, which viewers assume for a file without a profile.
void apply_icc_profile(RgbImage& square, std::string_view profile);

// The average colors of an 8 by 8 grid. See slack::looks_same().
[[nodiscard]] std::string picture_fingerprint(const RgbImage& square);

}  // namespace node
