#include "node/picture/decode.h"

#include <algorithm>
#include <tuple>

#include "node/picture/heif/heif_library.h"
#include "slack/base/text/ascii.h"
#include "slack/workspace/feature/picture.h"

namespace node {
namespace {

constexpr const char* kPictureFormatNames = "PNG, JPEG, GIF, WebP, HEIC or AVIF";

bool has_signature(std::string_view file, std::size_t offset, std::string_view signature) {
  return file.substr(std::min(offset, file.size())).starts_with(signature);
}

// Names the formats that people most often try.
crdt::Error unsupported_picture(std::string_view file) {
  const auto convert = [](const std::string& format) {
    return crdt::Error(format + " is not supported; save the picture as " + kPictureFormatNames);
  };
  if (has_signature(file, 4, "ftyp")) return convert("video");
  if (file.starts_with("II*") || has_signature(file, 0, {"MM\0*", 4})) return convert("TIFF");
  if (file.starts_with("BM")) return convert("BMP");
  if (file.starts_with("%PDF")) return convert("PDF");
  const std::string start = slack::to_lower(file.substr(0, 1'024));
  const auto contains = [&](const char* text) { return start.contains(text); };
  if (contains("<html") || contains("<!doctype html")) {
    return crdt::Error("this is an HTML page, not a picture; use a direct link to the picture");
  }
  if (contains("<svg")) return convert("SVG");
  return crdt::Error(std::string("the file is not a ") + kPictureFormatNames + " picture");
}

}  // namespace

crdt::Result<DecodedPicture> decode_picture(std::string_view file) {
  if (file.empty()) return crdt::Error("the file is empty");
  if (file.size() > slack::kPictureInputBytesMax) return crdt::Error(kPictureTooLong);
  if (file.starts_with("\x89PNG")) return decode_png(file);
  if (file.starts_with("\xff\xd8\xff")) return decode_jpeg(file);
  if (file.starts_with("GIF8")) return decode_gif(file);
  if (file.starts_with("RIFF") && has_signature(file, 8, "WEBP")) return decode_webp(file);
  if (!heif_format(file).empty()) return decode_heif(file);
  return unsupported_picture(file);
}

void load_picture_decoder(std::string_view file) {
  if (!heif_format(file).empty()) std::ignore = heif_library();  // decode_heif() reports a failure.
}

crdt::Error truncated_picture(const std::string& format) {
  return crdt::Error("the " + format + " file is truncated");
}

crdt::Error corrupt_picture(const std::string& format, const std::string& detail) {
  return crdt::Error("the " + format + " file cannot be decoded: " + detail);
}

std::size_t big_endian_field(std::string_view bytes) {
  std::size_t value = 0;
  for (const unsigned char byte : bytes) value = value << 8 | byte;
  return value;
}

}  // namespace node
