#include "node/demo/prompt/photos.h"

#include "node/demo/harness/sample_photo.h"

namespace node::cli {
namespace {

// A position in percent of the photo's side, from the top left.
struct PhotoPoint {
  double x = 0;
  double y = 0;

  [[nodiscard]] bool within(double radius, PhotoPoint center) const {
    return (x - center.x) * (x - center.x) + (y - center.y) * (y - center.y) < radius * radius;
  }
};

Rgb portrait_color(PhotoPoint at) {
  if (at.within(17, {50, 44})) return {244, 200, 168};   // Face.
  if (at.within(36, {50, 103})) return {250, 250, 255};  // Shirt.
  if (at.within(23, {50, 40})) return {74, 44, 36};      // Hair.
  return {60, 90, 200};
}

Rgb beach_color(PhotoPoint at) {
  if (at.within(90, {20, 165})) return {240, 210, 120};  // Sand.
  if (at.y > 58) return {20, 140, 190};                  // Sea.
  if (at.within(17, {64, 32})) return {255, 200, 40};    // Sun.
  return {150, 215, 250};
}

Rgb siren_color(PhotoPoint at) {
  if (at.y > 70 && at.y < 82 && at.x > 20 && at.x < 80) return {225, 228, 235};  // Base.
  if (at.within(8, {50, 52})) return {255, 230, 150};                            // Bulb.
  const bool in_dome =
      at.within(22, {50, 46}) || (at.y > 46 && at.y <= 70 && at.x > 28 && at.x < 72);
  if (in_dome) return {230, 40, 40};
  return at.within(38, {50, 48}) ? Rgb{110, 28, 40} : Rgb{40, 24, 44};
}

std::string paint_photo(Rgb (*color_at)(PhotoPoint)) {
  constexpr double kScale = 100.0 / kSamplePhotoPixels;
  return encode_jpeg(
      paint_image(kSamplePhotoPixels, kSamplePhotoPixels, [&](std::size_t x, std::size_t y) {
        return color_at({static_cast<double>(x) * kScale, static_cast<double>(y) * kScale});
      }));
}

}  // namespace

std::map<std::string, std::string> paint_demo_photos() {
  return {{"ann.jpg", paint_photo(portrait_color)},
          {"beach.jpg", paint_photo(beach_color)},
          {"siren.jpg", paint_photo(siren_color)}};
}

}  // namespace node::cli
