#include <gif_lib.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "node/picture/canvas.h"
#include "node/picture/decode.h"

namespace node {
namespace {

struct GifCloser {
  void operator()(GifFileType* gif) const { DGifCloseFile(gif, nullptr); }
};

int read_gif_bytes(GifFileType* gif, GifByteType* out, int wanted) {
  auto& rest = *static_cast<std::string_view*>(gif->UserData);
  const std::size_t count = rest.copy(reinterpret_cast<char*>(out), wanted);
  rest.remove_prefix(count);
  return static_cast<int>(count);
}

crdt::Error gif_failure(int code) {
  if (code == D_GIF_ERR_READ_FAILED || code == D_GIF_ERR_NO_SCRN_DSCR) {
    return truncated_picture("GIF");
  }
  const char* const detail = GifErrorString(code);
  return corrupt_picture("GIF", detail != nullptr ? detail : "invalid data");
}

// Reads up to the pixels of the first frame and returns the index of its transparent color.
crdt::Result<int> seek_gif_frame(GifFileType* gif) {
  GraphicsControlBlock control{.TransparentColor = NO_TRANSPARENT_COLOR};
  GifRecordType record = UNDEFINED_RECORD_TYPE;
  while (DGifGetRecordType(gif, &record) == GIF_OK) {
    if (record == TERMINATE_RECORD_TYPE) return corrupt_picture("GIF", "no frame");
    if (record == IMAGE_DESC_RECORD_TYPE) {
      if (DGifGetImageDesc(gif) != GIF_OK) break;
      return control.TransparentColor;
    }
    int kind = 0;
    GifByteType* block = nullptr;
    if (DGifGetExtension(gif, &kind, &block) != GIF_OK) break;
    while (block != nullptr) {
      if (kind == GRAPHICS_EXT_FUNC_CODE) DGifExtensionToGCB(block[0], block + 1, &control);
      if (DGifGetExtensionNext(gif, &block) != GIF_OK) return gif_failure(gif->Error);
    }
  }
  return gif_failure(gif->Error);
}

// Returns the row numbers in the order in which they are stored.
std::vector<int> gif_row_order(const GifImageDesc& frame) {
  std::vector<int> rows;
  const auto add_pass = [&](int first, int step) {
    for (int y = first; y < frame.Height; y += step) rows.push_back(y);
  };
  add_pass(0, frame.Interlace ? 8 : 1);
  if (frame.Interlace) {
    for (const int step : {8, 4, 2}) add_pass(step / 2, step);
  }
  return rows;
}

}  // namespace

crdt::Result<DecodedPicture> decode_gif(std::string_view file) {
  int code = 0;
  const std::unique_ptr<GifFileType, GifCloser> gif(DGifOpen(&file, &read_gif_bytes, &code));
  if (gif == nullptr) return gif_failure(code);
  const auto transparent = seek_gif_frame(gif.get());
  if (!transparent) return transparent.error();
  const GifImageDesc& frame = gif->Image;
  if (frame.Width <= 0 || frame.Height <= 0) return corrupt_picture("GIF", "empty frame");
  // Like browsers, enlarge a screen that is too small for its frame.
  const std::size_t width = std::max(gif->SWidth, frame.Left + frame.Width);
  const std::size_t height = std::max(gif->SHeight, frame.Top + frame.Height);
  if (const auto valid = check_dimensions(width, height); !valid) return valid.error();
  const ColorMapObject* colors = frame.ColorMap != nullptr ? frame.ColorMap : gif->SColorMap;
  if (colors == nullptr) return corrupt_picture("GIF", "no color table");

  SquareCanvas canvas(width, height);
  std::vector<GifPixelType> indexes(frame.Width);
  std::vector<Rgba> row(frame.Width);
  for (const int y : gif_row_order(frame)) {
    if (DGifGetLine(gif.get(), indexes.data(), frame.Width) != GIF_OK) {
      return gif_failure(gif->Error);
    }
    std::ranges::transform(indexes, row.begin(), [&](int index) {
      if (index == *transparent || index >= colors->ColorCount) return Rgba{};
      const GifColorType& color = colors->Colors[index];
      return Rgba{color.Red, color.Green, color.Blue, 255};
    });
    canvas.draw(row, frame.Left, frame.Top + y);
  }
  return DecodedPicture{.square = canvas.image(), .lossless = true};
}

}  // namespace node
