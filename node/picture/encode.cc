#include "node/picture/encode.h"

#include <spng.h>
#include <turbojpeg.h>

#include <cstdlib>

#include "crdt/base/check.h"

namespace node {

std::string encode_png(const RgbImage& image) {
  spng_ctx* const png = spng_ctx_new(SPNG_CTX_ENCODER);
  spng_ihdr header{.width = static_cast<std::uint32_t>(image.width),
                   .height = static_cast<std::uint32_t>(image.height),
                   .bit_depth = 8,
                   .color_type = SPNG_COLOR_TYPE_TRUECOLOR};
  CHECK(spng_set_option(png, SPNG_ENCODE_TO_BUFFER, 1) == SPNG_OK);
  // Trying every filter on every row would take most of the time.
  CHECK(spng_set_option(png, SPNG_FILTER_CHOICE, SPNG_FILTER_CHOICE_UP) == SPNG_OK);
  CHECK(spng_set_ihdr(png, &header) == SPNG_OK);
  CHECK(spng_encode_image(png, image.pixels.data(), image.pixels.size() * sizeof(Rgb), SPNG_FMT_PNG,
                          SPNG_ENCODE_FINALIZE) == SPNG_OK);
  std::size_t size = 0;
  int code = SPNG_OK;
  void* const buffer = spng_get_png_buffer(png, &size, &code);
  CHECK(buffer != nullptr);
  std::string file(static_cast<const char*>(buffer), size);
  std::free(buffer);
  spng_ctx_free(png);
  return file;
}

std::string encode_jpeg(const RgbImage& image, int quality) {
  const tjhandle jpeg = tjInitCompress();
  unsigned char* buffer = nullptr;
  unsigned long size = 0;
  CHECK(tjCompress2(jpeg, reinterpret_cast<const unsigned char*>(image.pixels.data()),
                    static_cast<int>(image.width), 0, static_cast<int>(image.height), TJPF_RGB,
                    &buffer, &size, TJSAMP_420, quality, TJFLAG_ACCURATEDCT) == 0);
  std::string file(reinterpret_cast<const char*>(buffer), size);
  tjFree(buffer);
  tjDestroy(jpeg);
  return file;
}

}  // namespace node
