// Writes PNG and JPEG files without metadata. Both sides of the image must be 1 to 65,500 pixels.
#pragma once

#include <string>

#include "node/picture/image.h"

namespace node {

[[nodiscard]] std::string encode_png(const RgbImage& image);

// `quality` is from 1 to 100.
[[nodiscard]] std::string encode_jpeg(const RgbImage& image, int quality = 90);

}  // namespace node
