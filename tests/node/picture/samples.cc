#include "tests/node/picture/samples.h"

#include <gif_lib.h>
#include <lcms2.h>
#include <spng.h>
#include <turbojpeg.h>
#include <webp/encode.h>

#include <algorithm>
#include <boost/crc.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "node/os/text_file.h"
#include "node/picture/decode.h"
#include "node/picture/encode.h"
#include "tests/support/places.h"

namespace tests {
namespace {

constexpr node::Rgb kSampleColors[] = {{255, 0, 0}, {0, 255, 0}, {0, 0, 255}, {}, {255, 255, 255}};

std::string high_first(std::uint64_t value, std::size_t bytes) {
  return crdt::big_endian(value).substr(8 - bytes);
}

std::string low_first(std::uint64_t value, std::size_t bytes) {
  const std::string field = high_first(value, bytes);
  return {field.rbegin(), field.rend()};
}

std::string riff_chunk(const std::string& type, const std::string& data) {
  return type + low_first(data.size(), 4) + data + std::string(data.size() % 2, '\0');
}

}  // namespace

node::RgbImage quadrants(std::size_t width, std::size_t height) {
  node::RgbImage image{width, height, {}};
  for (std::size_t half = 0; half < 2; ++half) {
    std::vector<node::Rgb> row(width / 2, kSampleColors[2 * half]);
    row.resize(width, kSampleColors[2 * half + 1]);
    for (std::size_t y = 0; y < (height + half) / 2; ++y) {
      image.pixels.insert(image.pixels.end(), row.begin(), row.end());
    }
  }
  return image;
}

std::string quadrant_colors(const std::string& fingerprint) {
  const auto near = [](int level, unsigned char found) { return std::abs(level - found) < 12; };
  std::string letters;
  for (const std::size_t cell : {0, 7, 56, 63}) {
    const auto* match = std::ranges::find_if(kSampleColors, [&](const node::Rgb& color) {
      return std::ranges::equal(color, fingerprint.substr(cell * 3, 3), near);
    });
    letters += "RGBKW?"[match - kSampleColors];
  }
  return letters;
}

std::string raw_png(std::uint32_t side, std::uint8_t color_type, std::uint8_t depth,
                    std::string_view rows, bool interlaced) {
  std::string file;
  const auto append = [](spng_ctx*, void* out, void* data, std::size_t size) {
    static_cast<std::string*>(out)->append(static_cast<const char*>(data), size);
    return 0;
  };
  spng_ctx* const png = spng_ctx_new(SPNG_CTX_ENCODER);
  spng_ihdr header{side, side, depth, color_type, 0, 0, interlaced};
  CHECK(spng_set_png_stream(png, append, &file) == 0 && spng_set_ihdr(png, &header) == 0);
  if (color_type == SPNG_COLOR_TYPE_INDEXED) {
    spng_plte palette{4, {{255, 0, 0}, {0, 255, 0}, {0, 0, 255}, {}}};
    spng_trns alpha{.n_type3_entries = 4, .type3_alpha = {255, 255, 255, 0}};
    CHECK(spng_set_plte(png, &palette) == 0 && spng_set_trns(png, &alpha) == 0);
  }
  CHECK(spng_encode_image(png, rows.data(), rows.size(), SPNG_FMT_PNG, SPNG_ENCODE_FINALIZE) == 0);
  spng_ctx_free(png);
  return file;
}

std::string png_chunk(std::string_view type, std::string_view data) {
  const std::string content = std::string(type).append(data);
  boost::crc_32_type crc;
  crc.process_bytes(content.data(), content.size());
  return high_first(data.size(), 4) + content + high_first(crc.checksum(), 4);
}

std::string special_jpeg(const node::RgbImage& image, JpegKind kind) {
  std::vector<unsigned char> samples;  // Inverted CMYK without black ink equals RGBA.
  for (const node::Rgb& rgb : image.pixels) {
    samples.insert(samples.end(), {rgb[0], rgb[1], rgb[2], 255});
  }
  const tjhandle jpeg = tjInitCompress();
  unsigned char* out = nullptr;
  unsigned long size = 0;
  CHECK(tjCompress2(jpeg, samples.data(), image.width, 0, image.height,
                    kind == JpegKind::kCmyk ? TJPF_CMYK : TJPF_RGBA, &out, &size,
                    kind == JpegKind::kGray ? TJSAMP_GRAY : TJSAMP_444, 95,
                    kind == JpegKind::kProgressive ? TJFLAG_PROGRESSIVE : 0) == 0);
  std::string file(out, out + size);
  tjFree(out);
  tjDestroy(jpeg);
  return file;
}

std::string with_jpeg_segment(std::string jpeg, char marker, std::string_view data) {
  return jpeg.insert(2, std::string{'\xff', marker} + high_first(data.size() + 2, 2).append(data));
}

std::string animated_gif(int side, bool interlaced) {
  std::string file;
  const auto append = [](GifFileType* gif, const GifByteType* data, int size) {
    static_cast<std::string*>(gif->UserData)->append(data, data + size);
    return size;
  };
  GifFileType* const gif = EGifOpen(&file, append, nullptr);
  GifColorType colors[] = {{255, 0, 0}, {0, 255, 0}, {0, 0, 255}, {}};
  const ColorMapObject palette{4, 2, false, colors};
  EGifSetGifVersion(gif, true);
  EGifPutScreenDesc(gif, side, side, 8, 0, &palette);
  EGifPutExtension(gif, GRAPHICS_EXT_FUNC_CODE, 4, "\1\0\0\3");
  using Passes = std::vector<std::pair<int, int>>;
  const Passes passes = interlaced ? Passes{{0, 8}, {4, 8}, {2, 4}, {1, 2}} : Passes{{0, 1}};
  for (const bool first_frame : {true, false}) {
    EGifPutImageDesc(gif, 0, 0, side, side, interlaced, nullptr);
    for (const auto& [first, step] : passes) {
      for (int y = first; y < side; y += step) {
        for (int x = 0; x < side; ++x) {
          EGifPutPixel(gif, first_frame ? 2 * y / side * 2 + 2 * x / side : 0);
        }
      }
    }
  }
  CHECK(EGifCloseFile(gif, nullptr) == GIF_OK);
  return file;
}

std::string still_webp(const node::RgbImage& image, bool lossless) {
  const auto* rgb = reinterpret_cast<const std::uint8_t*>(image.pixels.data());
  const int width = image.width;
  std::uint8_t* out = nullptr;
  const std::size_t size = lossless
                               ? WebPEncodeLosslessRGB(rgb, width, image.height, width * 3, &out)
                               : WebPEncodeRGB(rgb, width, image.height, width * 3, 95, &out);
  std::string file(out, out + size);
  WebPFree(out);
  return file;
}

std::string animated_webp(std::size_t side, std::string_view exif) {
  const auto twice = [](std::size_t value) { return low_first(value, 3) + low_first(value, 3); };
  const auto frame = [&](std::size_t offset, const node::RgbImage& image) {
    return riff_chunk("ANMF", twice(offset / 2) + twice(image.width - 1) + low_first(100, 4) +
                                  still_webp(image, true).substr(12));
  };
  std::string body = "WEBP";
  body += riff_chunk("VP8X", low_first(0x0a, 4) + twice(side - 1));  // Flags: animation and EXIF.
  body += riff_chunk("ANIM", low_first(0, 6));
  body += frame(side / 2, node::solid_image(side / 2, side / 2, {0, 0, 255}));
  body += frame(0, quadrants(side, side));
  return riff_chunk("RIFF", body + riff_chunk("EXIF", std::string(exif)));
}

std::string orientation_exif(char orientation) {
  // A TIFF header and one entry: tag 0x0112, one short.
  return std::string("MM\0*\0\0\0\x08\0\1\1\x12\0\3\0\0\0\1\0", 19) + orientation +
         std::string(6, '\0');
}

std::string profile_swapping_red_and_blue() {
  const cmsCIExyY white{0.3127, 0.3290, 1};
  const cmsCIExyYTRIPLE primaries{{0.15, 0.06, 1}, {0.30, 0.60, 1}, {0.64, 0.33, 1}};
  cmsToneCurve* const gamma = cmsBuildGamma(nullptr, 2.2);
  cmsToneCurve* const curves[] = {gamma, gamma, gamma};
  const cmsHPROFILE profile = cmsCreateRGBProfile(&white, &primaries, curves);
  cmsUInt32Number size = 4'096;
  std::string bytes(size, '\0');
  CHECK(cmsSaveProfileToMem(profile, bytes.data(), &size));
  cmsCloseProfile(profile);
  cmsFreeToneCurve(gamma);
  return bytes.substr(0, size);
}

std::string heif_sample(const std::string& name) {
  return node::read_text_file(source_dir() + "/tests/fuzz/corpus/picture/" + name).value().text;
}

std::vector<std::string> sample_pictures() {
  const node::RgbImage image = quadrants(32, 32);
  const std::string exif = std::string(node::kExifPrefix) + orientation_exif(6);
  return {node::encode_png(image),
          raw_png(2, SPNG_COLOR_TYPE_INDEXED, 2, "\x10\xb0", true),
          with_jpeg_segment(node::encode_jpeg(image), '\xe1', exif),
          special_jpeg(image, JpegKind::kProgressive),
          special_jpeg(image, JpegKind::kCmyk),
          animated_gif(32, true),
          still_webp(image, false),
          animated_webp(32, exif)};
}

}  // namespace tests
