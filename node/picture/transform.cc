#include "node/picture/transform.h"

#include <lcms2.h>
#include <libexif/exif-data.h>
#include <stb/stb_image_resize.h>

#include <memory>
#include <utility>

#include "crdt/base/check.h"
#include "node/picture/decode.h"
#include "slack/workspace/feature/picture.h"

namespace node {
namespace {

RgbImage resample(const RgbImage& square, std::size_t side, stbir_filter filter) {
  RgbImage result = solid_image(side, side, {});
  const auto from = static_cast<int>(square.width);
  const auto to = static_cast<int>(side);
  CHECK(stbir_resize_uint8_generic(reinterpret_cast<const unsigned char*>(square.pixels.data()),
                                   from, from, 0,
                                   reinterpret_cast<unsigned char*>(result.pixels.data()), to, to,
                                   0, sizeof(Rgb), STBIR_ALPHA_CHANNEL_NONE, 0, STBIR_EDGE_CLAMP,
                                   filter, STBIR_COLORSPACE_LINEAR, nullptr) == 1);
  return result;
}

// Returns 0 if the tag is missing.
int exif_orientation(std::string_view exif) {
  if (exif.empty()) return 0;
  std::string block(exif);
  if (!block.starts_with(kExifPrefix)) block.insert(0, kExifPrefix);
  const std::unique_ptr<ExifData, decltype(&exif_data_unref)> data(
      exif_data_new_from_data(reinterpret_cast<const unsigned char*>(block.data()), block.size()),
      &exif_data_unref);
  if (data == nullptr) return 0;
  const ExifEntry* entry = exif_content_get_entry(data->ifd[EXIF_IFD_0], EXIF_TAG_ORIENTATION);
  if (entry == nullptr || entry->format != EXIF_FORMAT_SHORT || entry->size < 2) return 0;
  return exif_get_short(entry->data, exif_data_get_byte_order(data.get()));
}

}  // namespace

RgbImage resize_square(const RgbImage& square, std::size_t side) {
  return side == square.width ? square : resample(square, side, STBIR_FILTER_CATMULLROM);
}

void apply_exif_orientation(RgbImage& square, std::string_view exif) {
  const int orientation = exif_orientation(exif);
  if (orientation < 2 || orientation > 8) return;
  const bool mirror_x = orientation % 4 >= 2;        // 2, 3, 6 and 7.
  const bool mirror_y = (orientation - 1) % 4 >= 2;  // 3, 4, 7 and 8.
  const bool transpose = orientation >= 5;
  square = paint_image(square.width, square.height, [&](std::size_t x, std::size_t y) {
    if (mirror_x) x = square.width - 1 - x;
    if (mirror_y) y = square.height - 1 - y;
    if (transpose) std::swap(x, y);
    return square.at(x, y);
  });
}

void apply_icc_profile(RgbImage& square, std::string_view profile) {
  if (profile.empty()) return;
  using Profile = std::unique_ptr<void, decltype(&cmsCloseProfile)>;
  const Profile from(cmsOpenProfileFromMem(profile.data(), profile.size()), &cmsCloseProfile);
  const Profile to(cmsCreate_sRGBProfile(), &cmsCloseProfile);
  if (from == nullptr || to == nullptr) return;
  const cmsHTRANSFORM transform =
      cmsCreateTransform(from.get(), TYPE_RGB_8, to.get(), TYPE_RGB_8, INTENT_PERCEPTUAL, 0);
  if (transform == nullptr) return;  // Also for gray and CMYK profiles.
  cmsDoTransform(transform, square.pixels.data(), square.pixels.data(), square.pixels.size());
  cmsDeleteTransform(transform);
}

std::string picture_fingerprint(const RgbImage& square) {
  constexpr std::size_t kSide = 8;
  static_assert(kSide * kSide * sizeof(Rgb) == slack::kFingerprintBytes);
  const RgbImage grid = resample(square, kSide, STBIR_FILTER_BOX);
  return {reinterpret_cast<const char*>(grid.pixels.data()), slack::kFingerprintBytes};
}

}  // namespace node
