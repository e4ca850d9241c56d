#include <algorithm>
#include <cstring>
#include <memory>
#include <optional>
#include <vector>

#include "node/picture/canvas.h"
#include "node/picture/decode.h"
#include "node/picture/heif/color_profile.h"
#include "node/picture/heif/heif_library.h"

namespace node {
namespace {

// Rotating a picture takes 12 bytes a pixel at this depth. "50-megapixel" sensors have up to 50.4.
constexpr std::size_t kDeepPicturePixelsMax = 51'000'000;

constexpr std::string_view kMirrorBox{"\0\0\0\x09imir", 8};  // One byte follows.

// Returns the rest of the file from the top-level box inside which it ends, or "" if it has only
// whole boxes (ISO/IEC 14496-12, section 4.2).
std::string_view unfinished_box(std::string_view file) {
  while (file.size() >= 8) {
    std::size_t size = big_endian_field(file.substr(0, 4));
    if (size == 1) size = file.size() < 16 ? 16 : big_endian_field(file.substr(8, 8));
    if (size < 8) return {};  // The box extends to the end of the file, or is invalid.
    if (size > file.size()) break;
    file.remove_prefix(size);
  }
  return file;
}

crdt::Error corrupt_heif(std::string_view file, const std::string& detail) {
  const std::string format(heif_format(file));
  return unfinished_box(file).empty() ? corrupt_picture(format, detail) : truncated_picture(format);
}

crdt::Error heif_failure(std::string_view file, const heif_error& error) {
  if (error.code == heif_error_Memory_allocation_error &&
      error.subcode != heif_suberror_Security_limit_exceeded) {
    return crdt::Error(kPictureNeedsTooMuchMemory);
  }
  if (error.code == heif_error_Decoder_plugin_error) {
    return corrupt_heif(file, "invalid compressed data");
  }
  std::string detail = error.message;  // It can quote bytes of the file.
  std::erase_if(detail, [](char c) { return c < ' ' || c > '~'; });
  return corrupt_heif(file, detail);
}

// Newer versions of libheif leave a tile blank if they cannot decode it, and only warn. Their
// strict mode would also refuse intact pictures with unusual metadata.
bool has_blank_tile(const HeifLibrary& heif, heif_image* image) {
  // libheif fills in all warnings, whatever the length of the buffer.
  const int count = heif.image_get_decoding_warnings(image, 0, nullptr, 0);
  std::vector<heif_error> warnings(count);
  heif.image_get_decoding_warnings(image, 0, warnings.data(), count);
  return std::ranges::any_of(warnings, [](const heif_error& warning) {
    return warning.code == heif_error_Decoder_plugin_error ||
           warning.code == heif_error_Memory_allocation_error ||
           warning.subcode == heif_suberror_End_of_data ||
           warning.subcode == heif_suberror_Missing_grid_images;
  });
}

// One channel of a decoded picture.
class HeifPlane {
 public:
  // Returns nothing if `image` lacks the channel.
  static std::optional<HeifPlane> of(const HeifLibrary& heif, const heif_image* image,
                                     heif_channel channel) {
    HeifPlane plane;
    plane.samples_ = heif.image_get_plane_readonly(image, channel, &plane.stride_);
    if (plane.samples_ == nullptr) return std::nullopt;
    plane.width = heif.image_get_width(image, channel);
    plane.height = heif.image_get_height(image, channel);
    plane.bits_ = heif.image_get_bits_per_pixel_range(image, channel);
    if (plane.bits_ < 8 || plane.bits_ > 16 || plane.width * plane.height == 0) return std::nullopt;
    return plane;
  }

  // Sets one component of `pixels`, which are row `y` of `rows`. An alpha plane can have a size of
  // its own, and is then stretched.
  void read(std::span<Rgba> pixels, std::size_t component, std::size_t y, std::size_t rows) const {
    const std::uint8_t* const row = samples_ + y * height / rows * stride_;
    for (std::size_t x = 0; x < pixels.size(); ++x) {
      const std::size_t column = width == pixels.size() ? x : x * width / pixels.size();
      std::uint16_t sample = row[column];
      if (bits_ > 8) std::memcpy(&sample, row + 2 * column, 2);
      pixels[x][component] = static_cast<std::uint8_t>(sample >> (bits_ - 8));
    }
  }

  std::size_t width = 0;
  std::size_t height = 0;

 private:
  const std::uint8_t* samples_ = nullptr;
  int stride_ = 0;  // In bytes.
  int bits_ = 0;
};

Rgba without_premultiplication(Rgba pixel) {
  for (std::size_t i = 0; i < 3 && pixel[3] != 0; ++i) {
    pixel[i] = static_cast<std::uint8_t>(std::min(pixel[i] * 255 / pixel[3], 255));
  }
  return pixel;
}

// `planes` are red, green, blue and optionally alpha.
RgbImage draw_heif_planes(const std::vector<HeifPlane>& planes, bool premultiplied) {
  const std::size_t height = planes[0].height;
  SquareCanvas canvas(planes[0].width, height);
  std::vector<Rgba> row(planes[0].width, Rgba{0, 0, 0, 255});
  for (std::size_t y = 0; y < height; ++y) {
    for (std::size_t i = 0; i < planes.size(); ++i) planes[i].read(row, i, y, height);
    if (premultiplied) std::ranges::transform(row, row.begin(), without_premultiplication);
    canvas.draw(row, 0, y);
  }
  return canvas.image();
}

std::string heif_icc_profile(const HeifLibrary& heif, const heif_image_handle* handle) {
  std::string profile(heif.image_handle_get_raw_color_profile_size(handle), '\0');
  if (!profile.empty()) {
    heif.image_handle_get_raw_color_profile(handle, profile.data());
    return profile;
  }
  heif_color_profile_nclx* found = nullptr;
  if (heif.image_handle_get_nclx_color_profile(handle, &found).code != heif_error_Ok) return {};
  const std::unique_ptr<heif_color_profile_nclx, decltype(heif.nclx_color_profile_free)> space(
      found, heif.nclx_color_profile_free);
  return icc_profile_of(*space);
}

crdt::Result<void> check_heif_dimensions(const HeifLibrary& heif, const heif_image_handle* handle) {
  const std::size_t width = static_cast<unsigned>(heif.image_handle_get_width(handle));
  const std::size_t height = static_cast<unsigned>(heif.image_handle_get_height(handle));
  if (const auto valid = check_dimensions(width, height); !valid) return valid.error();
  if (width * height > kDeepPicturePixelsMax &&
      heif.image_handle_get_luma_bits_per_pixel(handle) > 8) {
    return oversized_picture(width, height, "51 megapixels with more than 8 bits per color");
  }
  return {};
}

// Debian 12's libheif cannot mirror a picture with more than 8 bits. This hides the mirroring,
// which is the last transformation, from libheif and applies it to the result.
crdt::Result<DecodedPicture> decode_heif_and_mirror(std::string file) {
  bool left_to_right = false;
  for (std::size_t at = 0; (at = file.find(kMirrorBox, at)) != std::string::npos;) {
    left_to_right = (file[at + kMirrorBox.size()] & 1) != 0;
    file.replace(at + 4, 4, "free");
  }
  auto decoded = decode_heif(file);
  if (!decoded) return decoded;
  const RgbImage& square = decoded->square;
  decoded->square = paint_image(square.width, square.height, [&](std::size_t x, std::size_t y) {
    return left_to_right ? square.at(square.width - 1 - x, y) : square.at(x, square.height - 1 - y);
  });
  return decoded;
}

// libheif joins tiles, and applies the crop, rotation and mirroring. The Exif orientation only
// repeats those, so it is ignored.
crdt::Result<DecodedPicture> decode_heif_item(const HeifLibrary& heif, std::string_view file,
                                              const heif_image_handle* handle) {
  if (const auto valid = check_heif_dimensions(heif, handle); !valid) return valid.error();
  // Separate planes save a copy of the whole picture.
  heif_image* decoded = nullptr;
  const heif_error error =
      heif.decode_image(handle, &decoded, heif_colorspace_RGB, heif_chroma_444, nullptr);
  if (error.code == heif_error_Unsupported_feature && file.contains(kMirrorBox)) {
    return decode_heif_and_mirror(std::string(file));
  }
  if (error.code != heif_error_Ok) return heif_failure(file, error);
  const std::unique_ptr<heif_image, decltype(heif.image_release)> image(decoded,
                                                                        heif.image_release);
  if (has_blank_tile(heif, image.get())) return corrupt_heif(file, "invalid tile");
  std::vector<HeifPlane> planes;
  for (const auto channel : {heif_channel_R, heif_channel_G, heif_channel_B, heif_channel_Alpha}) {
    const auto plane = HeifPlane::of(heif, image.get(), channel);
    if (!plane) break;
    planes.push_back(*plane);
  }
  if (planes.size() < 3) return corrupt_heif(file, "no colors");
  // The compressed data can have another size than the header declares.
  if (const auto valid = check_dimensions(planes[0].width, planes[0].height); !valid) {
    return valid.error();
  }
  const bool premultiplied = heif.image_handle_is_premultiplied_alpha(handle) != 0;
  return DecodedPicture{.square = draw_heif_planes(planes, premultiplied),
                        .icc_profile = heif_icc_profile(heif, handle)};
}

}  // namespace

std::string_view heif_format(std::string_view file) {
  if (file.size() < 12 || file.substr(4, 4) != "ftyp") return {};
  const std::string_view brands = file.substr(0, big_endian_field(file.substr(0, 4)));
  std::string_view format;
  for (std::size_t at = 8; at < brands.size(); at += 4) {
    const std::string_view brand = brands.substr(at, 4);
    if (brand == "avif" || brand == "avis") return "AVIF";
    if (brand == "heic" || brand == "heix" || brand == "mif1") format = "HEIC";
  }
  return format;
}

crdt::Result<DecodedPicture> decode_heif(std::string_view file) {
  if (!heif_library()) return heif_library().error();
  // Newer decoders fill in the missing part of a picture without a warning.
  if (const std::string_view box = unfinished_box(file);
      box.size() >= 8 && box.substr(4, 4) == "mdat")
    return truncated_picture(std::string(heif_format(file)));
  const HeifLibrary& heif = *heif_library();
  const std::unique_ptr<heif_context, decltype(heif.context_free)> context(heif.context_alloc(),
                                                                           heif.context_free);
  heif.context_set_max_decoding_threads(context.get(), 0);  // One tile at a time.
  heif_error error =
      heif.context_read_from_memory_without_copy(context.get(), file.data(), file.size(), nullptr);
  heif_image_handle* primary = nullptr;
  if (error.code == heif_error_Ok) {
    error = heif.context_get_primary_image_handle(context.get(), &primary);
  }
  if (error.code != heif_error_Ok) return heif_failure(file, error);
  const std::unique_ptr<heif_image_handle, decltype(heif.image_handle_release)> handle(
      primary, heif.image_handle_release);
  return decode_heif_item(heif, file, handle.get());
}

}  // namespace node
