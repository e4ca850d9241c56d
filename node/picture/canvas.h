// Collects the central square of a picture while it is decoded, on a white background.
//
// A large square is reduced by a whole factor as its pixels arrive, so the result is less than
// twice kPhotoSideMax wide whatever the size of the picture.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/picture/image.h"

namespace node {

// The sizes that users.setPhoto accepts.
inline constexpr std::size_t kPhotoSideMin = 512;
inline constexpr std::size_t kPhotoSideMax = 1'024;

inline constexpr std::size_t kPicturePixelsMax = 64'000'000;
inline constexpr std::size_t kPictureSideMax = 65'500;  // The limit of libjpeg.

using Rgba = std::array<std::uint8_t, 4>;

// Decoders call this before they allocate memory for pixels.
[[nodiscard]] crdt::Result<void> check_dimensions(std::size_t width, std::size_t height);

[[nodiscard]] crdt::Error oversized_picture(std::size_t width, std::size_t height,
                                            const std::string& limit);

class SquareCanvas {
 public:
  // REQUIRES: check_dimensions(width, height) succeeded.
  SquareCanvas(std::size_t width, std::size_t height);

  // Draws `pixels` in row `y`, at the columns x, x + step, and so on. Rows may arrive in any order.
  // REQUIRES: no position is drawn twice.
  void draw(std::span<const Rgba> pixels, std::size_t x, std::size_t y, std::size_t step = 1);

  [[nodiscard]] RgbImage image() const;

  // Whether image() is a valid photo that was neither cropped, reduced nor made opaque.
  [[nodiscard]] bool unchanged() const { return unchanged_; }

 private:
  const std::uint32_t factor_;
  const std::size_t side_;  // After the reduction.
  const std::size_t left_;
  const std::size_t top_;
  bool unchanged_;
  std::vector<std::array<std::uint16_t, 3>> ink_;  // Sums of the distance from white.
};

}  // namespace node
