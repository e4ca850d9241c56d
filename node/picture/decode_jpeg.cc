#include <turbojpeg.h>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "node/picture/canvas.h"
#include "node/picture/decode.h"

namespace node {
namespace {

// ITU-T T.81, table B.1.
enum class JpegMarker : std::uint8_t {
  kBaselineFrame = 0xc0,
  kExtendedFrame = 0xc1,
  kProgressiveFrame = 0xc2,
  kHuffmanTables = 0xc4,
  kArithmeticFrame = 0xc9,
  kArithmeticProgressiveFrame = 0xca,
  kFirstRestart = 0xd0,
  kStart = 0xd8,
  kEnd = 0xd9,
  kScan = 0xda,
  kQuantizationTables = 0xdb,
  kRestartInterval = 0xdd,
  kJfif = 0xe0,
  kExif = 0xe1,
  kIccProfile = 0xe2,
  kFill = 0xff,
};

// What the segments of a file declare. TurboJPEG does not expose metadata.
struct JpegSegments {
  std::string_view frame;  // Precision (1 byte), height (2), width (2), components (1), and more.
  std::string_view exif;
  std::string icc_profile;
  bool plain = true;  // No metadata, and a coding that every browser reads.
  bool complete = false;

  void add(JpegMarker marker, std::string_view data) {
    constexpr std::size_t kHeaderBytes = 14;  // Of both JFIF and each part of an ICC profile.
    switch (marker) {
      case JpegMarker::kArithmeticFrame:
      case JpegMarker::kArithmeticProgressiveFrame:
        plain = false;
        [[fallthrough]];
      case JpegMarker::kBaselineFrame:
      case JpegMarker::kExtendedFrame:
      case JpegMarker::kProgressiveFrame:
        if (frame.empty()) frame = data;
        return;
      case JpegMarker::kHuffmanTables:
      case JpegMarker::kQuantizationTables:
      case JpegMarker::kRestartInterval:
      case JpegMarker::kScan:
        return;
      case JpegMarker::kJfif:
        if (data.starts_with("JFIF") && data.size() == kHeaderBytes) return;
        break;
      case JpegMarker::kExif:
        if (data.starts_with(kExifPrefix) && exif.empty()) exif = data;
        break;
      case JpegMarker::kIccProfile:
        if (data.starts_with("ICC_PROFILE") && data.size() > kHeaderBytes) {
          icc_profile += data.substr(kHeaderBytes);
        }
        break;
      default:
        break;
    }
    plain = false;
  }
};

JpegSegments scan_jpeg_segments(std::string_view file) {
  JpegSegments segments;
  for (std::size_t at = 0; at < file.size() - 1; at = file.find('\xff', at)) {
    const auto marker = static_cast<JpegMarker>(file[++at]);
    if (marker == JpegMarker::kEnd) {
      segments.complete = true;
      if (at + 1 < file.size()) segments.plain = false;  // Phones append videos and depth maps.
      break;
    }
    const bool stands_alone = marker < JpegMarker::kBaselineFrame || marker == JpegMarker::kFill ||
                              (marker >= JpegMarker::kFirstRestart && marker <= JpegMarker::kStart);
    if (stands_alone) continue;
    const std::size_t length = std::max<std::size_t>(big_endian_field(file.substr(++at, 2)), 2);
    if (length > file.size() - at) break;
    segments.add(marker, file.substr(at + 2, length - 2));
    at += length;
  }
  return segments;
}

// Cameras and editors cause these warnings in intact pictures. TurboJPEG has no codes for them.
bool is_harmless_jpeg_warning(std::string_view message) {
  constexpr std::array kHarmless = {"extraneous bytes", "Invalid SOS parameters",
                                    "unknown JFIF revision", "Unknown Adobe color"};
  return std::ranges::any_of(kHarmless, [&](const char* text) { return message.contains(text); });
}

// CMYK files follow Adobe's convention, in which 255 means no ink.
Rgba cmyk_to_rgba(const Rgba& cmyk) {
  const auto level = [&](int i) { return static_cast<std::uint8_t>(cmyk[i] * cmyk[3] / 255); };
  return {level(0), level(1), level(2), 255};
}

}  // namespace

crdt::Result<DecodedPicture> decode_jpeg(std::string_view file) {
  JpegSegments segments = scan_jpeg_segments(file);
  if (segments.frame.size() < 6) {
    return segments.complete ? corrupt_picture("JPEG", "no supported frame header")
                             : truncated_picture("JPEG");
  }
  std::size_t height = big_endian_field(segments.frame.substr(1, 2));
  std::size_t width = big_endian_field(segments.frame.substr(3, 2));
  const bool cmyk = segments.frame[5] == 4;
  if (const auto valid = check_dimensions(width, height); !valid) return valid.error();
  if (!segments.complete) return truncated_picture("JPEG");

  bool conforming = segments.plain && !cmyk;
  // The decoder can halve the size, which saves most of its time and memory.
  while (std::min(width, height) >= 2 * kPhotoSideMax) {
    width = (width + 1) / 2;
    height = (height + 1) / 2;
    conforming = false;
  }
  const std::unique_ptr<void, decltype(&tjDestroy)> jpeg(tjInitDecompress(), &tjDestroy);
  CHECK(jpeg != nullptr);
  std::vector<Rgba> pixels(width * height);
  if (tjDecompress2(jpeg.get(), reinterpret_cast<const unsigned char*>(file.data()), file.size(),
                    reinterpret_cast<unsigned char*>(pixels.data()), static_cast<int>(width), 0,
                    static_cast<int>(height), cmyk ? TJPF_CMYK : TJPF_RGBA,
                    TJFLAG_ACCURATEDCT | TJFLAG_LIMITSCANS) != 0) {
    const std::string message = tjGetErrorStr2(jpeg.get());
    if (!is_harmless_jpeg_warning(message)) return corrupt_picture("JPEG", message);
    conforming = false;
  }
  if (cmyk) std::ranges::transform(pixels, pixels.begin(), cmyk_to_rgba);
  SquareCanvas canvas(width, height);
  for (std::size_t y = 0; y < height; ++y) canvas.draw({&pixels[y * width], width}, 0, y);
  return DecodedPicture{.square = canvas.image(),
                        .exif = std::string(segments.exif),
                        .icc_profile = std::move(segments.icc_profile),
                        .conforming = conforming && canvas.unchanged()};
}

}  // namespace node
