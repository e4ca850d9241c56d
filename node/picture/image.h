// An uncompressed picture in memory.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace node {

using Rgb = std::array<std::uint8_t, 3>;

struct RgbImage {
  std::size_t width = 0;
  std::size_t height = 0;
  std::vector<Rgb> pixels;  // Row by row, from the top left.

  [[nodiscard]] const Rgb& at(std::size_t x, std::size_t y) const { return pixels[y * width + x]; }
};

// Returns the image whose pixels are `color_at(x, y)`.
template <class ColorAt>
[[nodiscard]] RgbImage paint_image(std::size_t width, std::size_t height, ColorAt color_at) {
  RgbImage image{width, height, std::vector<Rgb>(width * height)};
  Rgb* pixel = image.pixels.data();
  for (std::size_t y = 0; y < height; ++y) {
    for (std::size_t x = 0; x < width; ++x) *pixel++ = color_at(x, y);
  }
  return image;
}

[[nodiscard]] inline RgbImage solid_image(std::size_t width, std::size_t height, Rgb color) {
  return {width, height, std::vector<Rgb>(width * height, color)};
}

}  // namespace node
