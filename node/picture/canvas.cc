#include "node/picture/canvas.h"

#include <algorithm>
#include <string>

namespace node {

crdt::Result<void> check_dimensions(std::size_t width, std::size_t height) {
  if (width == 0 || height == 0) return crdt::Error("the picture has no pixels");
  const auto exceeds = [&](const char* limit) { return oversized_picture(width, height, limit); };
  if (width > kPicturePixelsMax / height) return exceeds("64 megapixels");
  if (std::max(width, height) > kPictureSideMax) return exceeds("65,500 pixels per side");
  return {};
}

crdt::Error oversized_picture(std::size_t width, std::size_t height, const std::string& limit) {
  return crdt::Error("the picture is too large at " + std::to_string(width) + " by " +
                     std::to_string(height) + " pixels; the limit is " + limit);
}

SquareCanvas::SquareCanvas(std::size_t width, std::size_t height)
    : factor_(std::max<std::uint32_t>(std::min(width, height) / kPhotoSideMax, 1)),
      side_(std::min(width, height) / factor_),
      left_((width - side_ * factor_) / 2),
      top_((height - side_ * factor_) / 2),
      unchanged_(width == height && width >= kPhotoSideMin && width <= kPhotoSideMax),
      ink_(side_ * side_) {}

void SquareCanvas::draw(std::span<const Rgba> pixels, std::size_t x, std::size_t y,
                        std::size_t step) {
  const std::size_t extent = side_ * factor_;
  if (y < top_ || y >= top_ + extent) return;
  auto* const row = &ink_[(y - top_) / factor_ * side_];
  for (const Rgba& pixel : pixels) {
    if (x >= left_ && x < left_ + extent) {
      const unsigned alpha = pixel[3];
      if (alpha != 255) unchanged_ = false;
      auto& sums = row[static_cast<std::uint32_t>(x - left_) / factor_];
      for (std::size_t i = 0; i < sums.size(); ++i) {
        sums[i] += ((255 - pixel[i]) * alpha + 127) / 255;
      }
    }
    x += step;
  }
}

RgbImage SquareCanvas::image() const {
  const auto level = [count = factor_ * factor_](std::uint32_t sum) {
    return static_cast<std::uint8_t>(255 - (sum + count / 2) / count);
  };
  return paint_image(side_, side_, [&](std::size_t x, std::size_t y) {
    const auto& sums = ink_[y * side_ + x];
    return Rgb{level(sums[0]), level(sums[1]), level(sums[2])};
  });
}

}  // namespace node
