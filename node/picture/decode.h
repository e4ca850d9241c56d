// Decodes the central square of a picture file. Of an animation, only the first frame is read.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/picture/image.h"

namespace node {

inline constexpr const char* kPictureTooLong = "the file is too large; the limit is 20 MB";
inline constexpr const char* kPictureNeedsTooMuchMemory =
    "the picture needs too much memory; use a smaller one";
inline constexpr std::string_view kExifPrefix{"Exif\0\0", 6};

struct DecodedPicture {
  RgbImage square;            // See SquareCanvas.
  std::string exif{};         // With or without kExifPrefix.
  std::string icc_profile{};  // Empty for sRGB.
  bool lossless = false;      // The format suggests a drawing, which PNG stores best.
  bool conforming = false;    // The file is already a valid photo, apart from its length.
};

// Recognizes the format by the content of `file`.
[[nodiscard]] crdt::Result<DecodedPicture> decode_picture(std::string_view file);

// Loads the library that decode_picture(file) needs, while the process may still open files.
void load_picture_decoder(std::string_view file);

// Returns "HEIC" or "AVIF", the two formats that use the HEIF container, or else nothing.
[[nodiscard]] std::string_view heif_format(std::string_view file);

// REQUIRES: `file` starts with the signature of the format.
[[nodiscard]] crdt::Result<DecodedPicture> decode_png(std::string_view file);
[[nodiscard]] crdt::Result<DecodedPicture> decode_jpeg(std::string_view file);
[[nodiscard]] crdt::Result<DecodedPicture> decode_gif(std::string_view file);
[[nodiscard]] crdt::Result<DecodedPicture> decode_webp(std::string_view file);
[[nodiscard]] crdt::Result<DecodedPicture> decode_heif(std::string_view file);

// Shared by the decoders.
[[nodiscard]] crdt::Error truncated_picture(const std::string& format);
[[nodiscard]] crdt::Error corrupt_picture(const std::string& format, const std::string& detail);
[[nodiscard]] std::size_t big_endian_field(std::string_view bytes);

}  // namespace node
