#include <webp/decode.h>
#include <webp/demux.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "crdt/base/check.h"
#include "node/picture/canvas.h"
#include "node/picture/decode.h"

namespace node {
namespace {

std::string webp_chunk(const WebPDemuxer* webp, const char* name) {
  WebPChunkIterator found{};
  if (WebPDemuxGetChunk(webp, name, 1, &found) == 0) return {};
  std::string bytes(reinterpret_cast<const char*>(found.chunk.bytes), found.chunk.size);
  WebPDemuxReleaseChunkIterator(&found);
  return bytes;
}

// Draws `frame` reduced by `factor`. The demuxer has verified that it lies within the picture.
bool draw_webp_frame(const WebPIterator& frame, std::size_t factor, SquareCanvas& canvas) {
  const std::size_t width = std::max<std::size_t>(frame.width / factor, 1);
  const std::size_t height = std::max<std::size_t>(frame.height / factor, 1);
  std::vector<Rgba> pixels(width * height);
  WebPDecoderConfig config;
  CHECK(WebPInitDecoderConfig(&config) != 0);
  config.options.use_scaling = factor > 1 ? 1 : 0;
  config.options.scaled_width = static_cast<int>(width);
  config.options.scaled_height = static_cast<int>(height);
  config.output.colorspace = MODE_RGBA;
  config.output.is_external_memory = 1;
  config.output.u.RGBA = {.rgba = reinterpret_cast<std::uint8_t*>(pixels.data()),
                          .stride = static_cast<int>(width * sizeof(Rgba)),
                          .size = pixels.size() * sizeof(Rgba)};
  if (WebPDecode(frame.fragment.bytes, frame.fragment.size, &config) != VP8_STATUS_OK) return false;
  for (std::size_t y = 0; y < height; ++y) {
    canvas.draw({&pixels[y * width], width}, frame.x_offset / factor, frame.y_offset / factor + y);
  }
  return true;
}

}  // namespace

crdt::Result<DecodedPicture> decode_webp(std::string_view file) {
  const WebPData data{reinterpret_cast<const std::uint8_t*>(file.data()), file.size()};
  WebPDemuxState state = WEBP_DEMUX_PARSE_ERROR;
  const std::unique_ptr<WebPDemuxer, decltype(&WebPDemuxDelete)> webp(
      WebPDemuxPartial(&data, &state), &WebPDemuxDelete);
  if (state == WEBP_DEMUX_PARSE_ERROR) return corrupt_picture("WebP", "invalid container");
  if (webp == nullptr || state != WEBP_DEMUX_DONE) return truncated_picture("WebP");
  const std::size_t width = WebPDemuxGetI(webp.get(), WEBP_FF_CANVAS_WIDTH);
  const std::size_t height = WebPDemuxGetI(webp.get(), WEBP_FF_CANVAS_HEIGHT);
  if (const auto valid = check_dimensions(width, height); !valid) return valid.error();

  // Reducing a large picture in the decoder saves half of the memory.
  const std::size_t factor = std::max<std::size_t>(std::min(width, height) / kPhotoSideMax, 1);
  SquareCanvas canvas(width / factor, height / factor);
  WebPIterator frame{};
  if (WebPDemuxGetFrame(webp.get(), 1, &frame) == 0) return corrupt_picture("WebP", "no frame");
  const bool drawn = draw_webp_frame(frame, factor, canvas);
  WebPDemuxReleaseIterator(&frame);
  if (!drawn) return corrupt_picture("WebP", "invalid frame");
  return DecodedPicture{.square = canvas.image(),
                        .exif = webp_chunk(webp.get(), "EXIF"),
                        .icc_profile = webp_chunk(webp.get(), "ICCP")};
}

}  // namespace node
