#include <spng.h>

#include <memory>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "node/picture/canvas.h"
#include "node/picture/decode.h"

namespace node {
namespace {

constexpr std::size_t kPngMetadataBytesMax = 32 << 20;  // After decompression.

struct PngChunks {
  std::string_view exif;
  bool only_pixels = true;
};

PngChunks scan_png_chunks(std::string_view file) {
  constexpr std::string_view kEnd{"\0\0\0\0IEND\xae\x42\x60\x82", 12};
  PngChunks chunks;
  crdt::ByteReader reader(file.substr(8));
  while (reader.left() > kEnd.size() && !reader.bad()) {
    const std::size_t length = big_endian_field(reader.bytes(4));
    const std::string_view type = reader.bytes(4);
    const std::string_view data_and_checksum = reader.bytes(length + 4);
    if (type == "eXIf") chunks.exif = data_and_checksum.substr(0, length);
    if (type != "IHDR" && type != "PLTE" && type != "IDAT") chunks.only_pixels = false;
  }
  if (reader.bytes(reader.left()) != kEnd) chunks.only_pixels = false;
  return chunks;
}

// Returns an error code of libspng.
int draw_png_rows(spng_ctx* png, const spng_ihdr& header, SquareCanvas& canvas) {
  // The columns of each pass of Adam7 interlacing.
  constexpr std::array<std::size_t, 7> kFirst = {0, 4, 0, 2, 0, 1, 0};
  constexpr std::array<std::size_t, 7> kStep = {8, 8, 4, 4, 2, 2, 1};
  std::vector<Rgba> row(header.width);
  int code = spng_decode_image(png, nullptr, 0, SPNG_FMT_RGBA8,
                               SPNG_DECODE_TRNS | SPNG_DECODE_PROGRESSIVE);
  while (code == SPNG_OK) {
    spng_row_info info{};
    code = spng_get_row_info(png, &info);
    if (code != SPNG_OK) break;
    code = spng_decode_scanline(png, row.data(), row.size() * sizeof(Rgba));
    const std::size_t pass = header.interlace_method != 0 ? info.pass : kStep.size() - 1;
    canvas.draw(row, kFirst.at(pass), info.row_num, kStep.at(pass));
  }
  // Reading the remaining chunks also verifies the checksum of the last pixel data.
  return code == SPNG_EOI ? spng_decode_chunks(png) : code;
}

crdt::Error png_failure(int code) {
  if (code == SPNG_IO_EOF) return truncated_picture("PNG");
  return corrupt_picture("PNG", spng_strerror(code));
}

}  // namespace

crdt::Result<DecodedPicture> decode_png(std::string_view file) {
  const std::unique_ptr<spng_ctx, decltype(&spng_ctx_free)> png(spng_ctx_new(0), &spng_ctx_free);
  CHECK(png != nullptr);
  spng_set_chunk_limits(png.get(), kPngMetadataBytesMax, kPngMetadataBytesMax);
  spng_set_png_buffer(png.get(), file.data(), file.size());
  spng_ihdr header{};
  if (const int code = spng_get_ihdr(png.get(), &header)) return png_failure(code);
  if (const auto valid = check_dimensions(header.width, header.height); !valid) {
    return valid.error();
  }
  SquareCanvas canvas(header.width, header.height);
  if (const int code = draw_png_rows(png.get(), header, canvas)) return png_failure(code);

  const PngChunks chunks = scan_png_chunks(file);
  DecodedPicture picture{.square = canvas.image(),
                         .exif = std::string(chunks.exif),
                         .lossless = true,
                         .conforming = chunks.only_pixels && canvas.unchanged()};
  if (spng_iccp icc{}; spng_get_iccp(png.get(), &icc) == SPNG_OK) {
    picture.icc_profile.assign(icc.profile, icc.profile_len);
  }
  return picture;
}

}  // namespace node
