#include "node/picture/convert.h"

#include <algorithm>
#include <string>
#include <utility>

#include "node/picture/canvas.h"
#include "node/picture/decode.h"
#include "node/picture/encode.h"
#include "node/picture/transform.h"

namespace node {
namespace {

crdt::Result<slack::Picture> compress_photo(const RgbImage& photo, bool prefer_png) {
  if (prefer_png) {
    std::string png = encode_png(photo);
    if (png.size() <= slack::kPictureBytesMax) {
      return slack::Picture{std::move(png), picture_fingerprint(photo)};
    }
  }
  for (const int quality : {90, 75, 50, 25}) {
    std::string jpeg = encode_jpeg(photo, quality);
    if (jpeg.size() > slack::kPictureBytesMax) continue;
    // The fingerprint describes the stored file, so converting that file again gives the same one.
    const auto stored = decode_jpeg(jpeg);
    if (!stored) return stored.error();
    return slack::Picture{std::move(jpeg), picture_fingerprint(stored->square)};
  }
  return crdt::Error("the picture has too much detail to compress");
}

}  // namespace

crdt::Result<slack::Picture> convert_picture(std::string_view file) {
  const auto decoded = decode_picture(file);
  if (!decoded) return decoded.error();
  const RgbImage& square = decoded->square;
  if (decoded->conforming && file.size() <= slack::kPictureBytesMax) {
    return slack::Picture{std::string(file), picture_fingerprint(square)};
  }
  RgbImage photo = resize_square(square, std::clamp(square.width, kPhotoSideMin, kPhotoSideMax));
  apply_exif_orientation(photo, decoded->exif);
  apply_icc_profile(photo, decoded->icc_profile);
  return compress_photo(photo, decoded->lossless);
}

}  // namespace node
