#include "node/picture/convert.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <spng.h>

#include "node/picture/canvas.h"
#include "node/picture/decode.h"
#include "node/picture/encode.h"
#include "node/picture/transform.h"
#include "tests/node/picture/samples.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

using node::convert_picture;
using node::encode_jpeg;
using node::encode_png;
using testing::HasSubstr;
using tests::JpegKind;
using tests::quadrants;
using tests::raw_png;
using tests::with_jpeg_segment;
using namespace std::string_literals;

class ConvertPicture : public testing::Test {
 protected:
  static constexpr std::size_t kAfterPngHeader = 33;

  // The quadrant colors of the result, or the error. Checks what must hold for every result.
  static std::string outcome(const std::string& file) {
    const auto picture = convert_picture(file);
    if (!picture) return picture.error().message;
    EXPECT_LE(picture->bytes.size(), slack::kPictureBytesMax);
    EXPECT_TRUE(convert_picture(picture->bytes) == picture) << "a second conversion changed it";
    return tests::quadrant_colors(picture->fingerprint);
  }

  static node::RgbImage photo(const std::string& file) {
    return node::decode_picture(convert_picture(file).value().bytes).value().square;
  }

  node::RgbImage noise(std::size_t side) {
    node::RgbImage image = node::solid_image(side, side, {});
    rng.fill({reinterpret_cast<std::uint8_t*>(image.pixels.data()), side * side * 3});
    return image;
  }

  crdt::Rng rng{tests::seed_of(1)};
  const node::RgbImage small = quadrants(96, 64);
};

TEST_F(ConvertPicture, ReadsEveryPngColorTypeAndFlattensOntoWhite) {
  EXPECT_EQ(outcome(encode_png(small)), "RGBK");
  EXPECT_EQ(outcome(raw_png(2, SPNG_COLOR_TYPE_GRAYSCALE, 1, "\x40\x80")), "KWWK");
  EXPECT_EQ(outcome(raw_png(2, SPNG_COLOR_TYPE_INDEXED, 2, "\x10\xb0")), "RGBW");
  EXPECT_EQ(outcome(raw_png(1, SPNG_COLOR_TYPE_GRAYSCALE_ALPHA, 8, "\0\0"s)), "WWWW");
  EXPECT_EQ(outcome(raw_png(1, SPNG_COLOR_TYPE_TRUECOLOR, 16, "\0\0\xff\xff\0\0"s)), "GGGG");
  EXPECT_EQ(photo(raw_png(1, SPNG_COLOR_TYPE_TRUECOLOR_ALPHA, 8, "\xff\0\0\x80"s)).at(9, 9),
            (node::Rgb{255, 127, 127}));
}

TEST_F(ConvertPicture, InterlacingDoesNotChangeThePixels) {
  for (const std::size_t side : {1, 3, 37}) {
    const node::RgbImage image = noise(side);
    const std::string rows(reinterpret_cast<const char*>(image.pixels.data()), side * side * 3);
    const std::string png = raw_png(side, SPNG_COLOR_TYPE_TRUECOLOR, 8, rows, true);
    EXPECT_EQ(node::decode_picture(png).value().square.pixels, image.pixels);
  }
  EXPECT_TRUE(convert_picture(tests::animated_gif(37, true)).value() ==
              convert_picture(tests::animated_gif(37, false)).value());
}

TEST_F(ConvertPicture, ReadsJpegVariants) {
  EXPECT_EQ(outcome(tests::special_jpeg(small, JpegKind::kProgressive)), "RGBK");
  EXPECT_EQ(outcome(tests::special_jpeg(small, JpegKind::kCmyk)), "RGBK");
  const node::Rgb red_as_gray = photo(tests::special_jpeg(small, JpegKind::kGray)).at(9, 9);
  EXPECT_THAT(red_as_gray, testing::Each(76));
  EXPECT_EQ(outcome(encode_jpeg(small).insert(20, "stray bytes between segments")), "RGBK");
}

TEST_F(ConvertPicture, ReadsWebpAndTheFirstFrameOfAnimations) {
  EXPECT_EQ(outcome(tests::still_webp(small, true)), "RGBK");
  EXPECT_EQ(outcome(tests::still_webp(small, false)), "RGBK");
  EXPECT_EQ(outcome(tests::animated_webp(64, "")), "WWWB");
  EXPECT_EQ(outcome(tests::animated_gif(64, false)), "RGBW");
}

TEST_F(ConvertPicture, AppliesAllOrientationsAndIgnoresInvalidOnes) {
  char orientation = 0;
  for (const char* expected :
       {"RGBK", "RGBK", "GRKB", "KBGR", "BKRG", "RBGK", "BRKG", "KGBR", "GKRB", "RGBK"}) {
    const std::string exif = "Exif\0\0"s.append(tests::orientation_exif(orientation++));
    EXPECT_EQ(outcome(with_jpeg_segment(encode_jpeg(small), '\xe1', exif)), expected);
  }
  const std::string half_turn = tests::orientation_exif(3);
  EXPECT_EQ(outcome(tests::animated_webp(64, half_turn)), "BWWW");
  EXPECT_EQ(outcome(encode_png(small).insert(kAfterPngHeader, tests::png_chunk("eXIf", half_turn))),
            "KBGR");
}

TEST_F(ConvertPicture, AppliesAColorProfileAndIgnoresAnInvalidOne) {
  const auto with_profile = [&](const std::string& profile) {
    return with_jpeg_segment(encode_jpeg(small), '\xe2', "ICC_PROFILE\0\1\1"s + profile);
  };
  EXPECT_EQ(outcome(with_profile(tests::profile_swapping_red_and_blue())), "BGRK");
  EXPECT_EQ(outcome(with_profile("not a profile")), "RGBK");
}

TEST_F(ConvertPicture, CropsToTheCenter) {
  const auto stripe = [](std::size_t x, std::size_t y) {
    return std::max(x, y) / 20 == 1 ? node::Rgb{0, 255, 0} : node::Rgb{};
  };
  EXPECT_EQ(outcome(encode_png(node::paint_image(60, 20, stripe))), "GGGG");
  EXPECT_EQ(outcome(encode_png(node::paint_image(20, 60, stripe))), "GGGG");
}

TEST_F(ConvertPicture, ClampsTheSide) {
  EXPECT_EQ(photo(encode_png(quadrants(1, 900))).width, 512U);
  EXPECT_EQ(photo(encode_jpeg(quadrants(700, 900))).width, 700U);
  const node::RgbImage large = quadrants(2'501, 2'111);
  for (const std::string& file :
       {encode_jpeg(large), encode_png(large), tests::still_webp(large, true)}) {
    const node::RgbImage result = photo(file);
    EXPECT_EQ(result.width, 1'024U);
    EXPECT_TRUE(
        slack::looks_same(picture_fingerprint(result), picture_fingerprint(quadrants(8, 8))));
  }
}

TEST_F(ConvertPicture, KeepsAConformingFileUnlessItHasMetadata) {
  const std::string png = encode_png(quadrants(600, 600));
  const std::string jpeg = encode_jpeg(quadrants(600, 600), 60);
  EXPECT_TRUE(convert_picture(png).value().bytes == png);
  EXPECT_TRUE(convert_picture(jpeg).value().bytes == jpeg);
  const std::string text = tests::png_chunk("tEXt", "Place\0secret"s);
  for (const std::string& file : {png + "secret", std::string(png).insert(kAfterPngHeader, text),
                                  std::string(png).insert(png.size() - 12, text), jpeg + "secret",
                                  with_jpeg_segment(jpeg, '\xe1', "Exif\0\0secret"s),
                                  with_jpeg_segment(jpeg, '\xfe', "secret")}) {
    EXPECT_EQ(convert_picture(file).value().bytes.find("secret"), std::string::npos);
  }
}

TEST_F(ConvertPicture, CompressesNoiseToTheByteLimit) {
  EXPECT_EQ(outcome(encode_png(noise(1'024))), "????");
}

TEST_F(ConvertPicture, TheFingerprintSurvivesResizingAndCompression) {
  std::string previous;
  for (const node::RgbImage& image : {quadrants(1'001, 1'001), noise(12), noise(40)}) {
    const slack::Picture sent = convert_picture(encode_png(image)).value();
    for (const std::size_t side : {512, 1'024}) {
      const std::string served = encode_jpeg(resize_square(photo(sent.bytes), side), 70);
      EXPECT_TRUE(slack::looks_same(sent.fingerprint, convert_picture(served).value().fingerprint))
          << image.width << " at " << side;
    }
    EXPECT_FALSE(slack::looks_same(sent.fingerprint, previous));
    previous = sent.fingerprint;
  }
}

TEST_F(ConvertPicture, RefusesTooManyPixelsFromTheHeaderAlone) {
  const std::string png_header = tests::png_chunk("IHDR", "\0\1\0\0\0\1\0\0\x08\2\0\0\0"s);
  std::string jpeg = encode_jpeg(small);
  for (const std::string& file :
       {encode_png(small).replace(8, png_header.size(), png_header),
        jpeg.replace(jpeg.find("\xff\xc0") + 5, 4, 4, '\x7f'),
        tests::animated_gif(8, false).replace(6, 4, 4, '\x7f'),
        tests::animated_webp(8, "").replace(24, 6, "\0\x7f\0\0\x7f\0"s)}) {
    EXPECT_THAT(outcome(file), HasSubstr("64 megapixels"));
  }
  EXPECT_TRUE(node::check_dimensions(8'000, 8'000));
  EXPECT_FALSE(node::check_dimensions(8'001, 8'000));
  EXPECT_FALSE(node::check_dimensions(65'501, 1));
}

TEST_F(ConvertPicture, AcceptsExactlyTwentyMegabytes) {
  std::string file = encode_jpeg(small);
  file.resize(20'000'000);
  EXPECT_EQ(outcome(file), "RGBK");
  EXPECT_THAT(outcome(file + "x"), HasSubstr("20 MB"));
}

TEST_F(ConvertPicture, NamesTheReasonForARefusal) {
  EXPECT_THAT(outcome(""), HasSubstr("empty"));
  EXPECT_THAT(outcome("II*..."), HasSubstr("TIFF"));
  EXPECT_THAT(outcome("<?xml version='1.0'?>\n<svg>"), HasSubstr("SVG"));
  EXPECT_THAT(outcome("\n<!DOCTYPE HTML><svg>"), HasSubstr("HTML page"));
  EXPECT_THAT(outcome("hello"), HasSubstr("not a PNG, JPEG, GIF, WebP, HEIC or AVIF"));
  for (const std::string& file : tests::sample_pictures()) {
    EXPECT_THAT(outcome(file.substr(0, file.size() / 2)), HasSubstr("truncated"));
  }
  const std::string jpeg = encode_jpeg(noise(64));
  EXPECT_THAT(outcome(jpeg.substr(0, jpeg.size() / 2) + "\xff\xd9"), HasSubstr("premature end"));
  std::string png = encode_png(small);
  png[png.size() - 13] ^= 1;
  EXPECT_THAT(outcome(png), HasSubstr("checksum"));
}

TEST_F(ConvertPicture, AMutatedFileIsRefusedOrBecomesAStablePhoto) {
  const std::vector<std::string> samples = tests::sample_pictures();
  int accepted = 0;
  for (int seed = 0; seed < tests::case_count(200, 5'000); ++seed) {
    SCOPED_TRACE(seed);
    rng = crdt::Rng(tests::seed_of(seed));
    std::string file = samples[seed % samples.size()];
    for (std::uint64_t edits = 1 + rng.below(3); edits > 0; --edits) {
      const std::size_t at = rng.below(file.size());
      const std::size_t removed = rng.below(4) == 0 ? rng.below(9) : 1;
      file.replace(at, removed, 1, static_cast<char>(rng.next()));
    }
    const std::string result = outcome(file);
    EXPECT_NE(result, "");
    if (result.size() == 4) ++accepted;
  }
  EXPECT_GT(accepted, 10);
}

}  // namespace
