// Generates picture files in the variants that Muster reads but does not write.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/picture/image.h"

namespace tests {

// Four colored quadrants. quadrant_colors() returns "RGBK" for it.
[[nodiscard]] node::RgbImage quadrants(std::size_t width, std::size_t height);

// The corners of a fingerprint in reading order: Red, Green, Blue, blacK, White or '?'.
[[nodiscard]] std::string quadrant_colors(const std::string& fingerprint);

// `rows` holds the samples of a square as the color type and the depth require. A palette has the
// colors of quadrants(), and its black is transparent.
[[nodiscard]] std::string raw_png(std::uint32_t side, std::uint8_t color_type, std::uint8_t depth,
                                  std::string_view rows, bool interlaced = false);
[[nodiscard]] std::string png_chunk(std::string_view type, std::string_view data);

enum class JpegKind { kProgressive, kGray, kCmyk };
[[nodiscard]] std::string special_jpeg(const node::RgbImage& image, JpegKind kind);
[[nodiscard]] std::string with_jpeg_segment(std::string jpeg, char marker, std::string_view data);

// The first frame is quadrants() with transparent black, and the second is red.
[[nodiscard]] std::string animated_gif(int side, bool interlaced);

[[nodiscard]] std::string still_webp(const node::RgbImage& image, bool lossless);
// The first frame is blue and covers only the lower right quadrant. The second is quadrants().
[[nodiscard]] std::string animated_webp(std::size_t side, std::string_view exif);

[[nodiscard]] std::string orientation_exif(char orientation);  // Without the "Exif" prefix.
[[nodiscard]] std::string profile_swapping_red_and_blue();

// Returns a file of tests/fuzz/corpus/picture. Debian 13 installs no HEIC encoder by default.
[[nodiscard]] std::string heif_sample(const std::string& name);

// Small valid files of all formats except HEIC and AVIF.
[[nodiscard]] std::vector<std::string> sample_pictures();

}  // namespace tests
