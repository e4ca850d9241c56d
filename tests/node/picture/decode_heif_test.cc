// The files are 64 to 128 pixels wide. libheif's heif-enc and libavif's avifenc wrote them, most
// from quadrants(). They are also the seeds of the picture fuzzer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/bytes.h"
#include "node/picture/convert.h"
#include "node/picture/decode.h"
#include "tests/node/picture/samples.h"

namespace {

using testing::HasSubstr;
using tests::heif_sample;

class DecodeHeif : public testing::Test {
 protected:
  // The quadrant colors of the photo, or the error.
  static std::string outcome(const std::string& file) {
    const auto picture = node::convert_picture(file);
    return picture ? tests::quadrant_colors(picture->fingerprint) : picture.error().message;
  }
  static std::string colors_of(const std::string& name) { return outcome(heif_sample(name)); }

  // One channel of the photo's corners, in reading order.
  static std::vector<int> levels_of(const std::string& name, std::size_t channel) {
    const std::string grid = node::convert_picture(heif_sample(name)).value().fingerprint;
    std::vector<int> levels;
    for (const std::size_t cell : {0, 7, 56, 63}) {
      levels.push_back(static_cast<unsigned char>(grid[3 * cell + channel]));
    }
    return levels;
  }
  static auto near(int level) {
    return testing::AllOf(testing::Ge(level - 4), testing::Le(level + 4));
  }

  static std::string declaring_side(const std::string& name, std::uint32_t side) {
    std::string file = heif_sample(name);
    const std::string field = crdt::big_endian(std::uint64_t{side}).substr(4);
    return file.replace(file.find("ispe") + 8, 8, field + field);
  }
};

TEST_F(DecodeHeif, ReadsDeepGrayCroppedAndAnimatedPictures) {
  EXPECT_EQ(colors_of("10-bit.heic"), "RGBK");
  EXPECT_EQ(colors_of("gray.heic"), "KWWK");
  EXPECT_EQ(colors_of("gray.avif"), "KWWK");  // 12 bits.
  EXPECT_EQ(colors_of("odd.heic"), "RGBK");   // 35 by 21 pixels, cropped from 64 by 64.
  EXPECT_EQ(colors_of("animated.avif"), "RGBK");
}

TEST_F(DecodeHeif, JoinsTilesRotatesAndMirrors) {
  // As from a phone: partial tiles, a rotation to the right that Exif repeats, and an ICC profile.
  // The profile swaps red and blue.
  EXPECT_EQ(colors_of("tiles-rotated.heic"), "RBKG");
  EXPECT_EQ(colors_of("tiles-rotated.avif"), "GKRB");
  EXPECT_EQ(colors_of("10-bit-transposed.heic"), "RBGK");
  EXPECT_EQ(colors_of("10-bit-mirrored.avif"), "GRKB");
  EXPECT_EQ(colors_of("exif.heic"), "RGBK") << "the Exif orientation alone must have no effect";
}

TEST_F(DecodeHeif, FlattensAlphaOntoWhite) {
  // Red is half transparent, and black is invisible.
  for (const char* name : {"alpha.heic", "alpha-premultiplied.avif"}) {
    EXPECT_THAT(levels_of(name, 0), testing::ElementsAre(near(255), near(0), near(0), near(255)));
    EXPECT_THAT(levels_of(name, 1), testing::ElementsAre(near(127), near(255), near(0), near(255)));
  }
}

TEST_F(DecodeHeif, ConvertsWideAndHdrColorSpacesToSrgb) {
  EXPECT_EQ(colors_of("p3.avif"), "RGB?");  // The primaries of sRGB, written in Display P3.
  // Black, 18% gray, reference white and the peak, by the signal levels of ITU-R BT.2408.
  for (const char* name : {"pq.avif", "hlg.heic"}) {
    EXPECT_THAT(levels_of(name, 1), testing::ElementsAre(near(0), near(100), near(225), near(252)));
  }
}

TEST_F(DecodeHeif, RecognizesACompatibleBrandAndIgnoresAppendedData) {
  EXPECT_EQ(outcome(heif_sample("10-bit.heic").replace(8, 4, "mif1")), "RGBK");
  EXPECT_EQ(node::heif_format(heif_sample("p3.avif").replace(8, 4, "mif1")), "AVIF");
  const std::string motion_photo("\0\0\0\x0dmpvdvideo", 13);
  EXPECT_EQ(outcome(heif_sample("10-bit.heic") + motion_photo), "RGBK");
  EXPECT_THAT(outcome(std::string("\0\0\0\x14"
                                  "ftypqt  \0\0\0\0qt  ",
                                  20)),
              HasSubstr("video"));
}

TEST_F(DecodeHeif, RefusesTooManyPixelsFromTheHeaderAlone) {
  EXPECT_THAT(outcome(declaring_side("gray.heic", 8'001)), HasSubstr("64 megapixels"));
  EXPECT_THAT(outcome(declaring_side("p3.avif", 8'001)), HasSubstr("64 megapixels"));
  EXPECT_THAT(outcome(declaring_side("pq.avif", 7'142)), HasSubstr("51 megapixels"));
}

TEST_F(DecodeHeif, NamesTruncationAndCorruption) {
  for (const auto& [name, format] :
       {std::pair("tiles-rotated.heic", "HEIC"), std::pair("tiles-rotated.avif", "AVIF")}) {
    const std::string file = heif_sample(name);
    const std::string prefix = std::string("the ") + format + " file ";
    for (const std::size_t size : {std::size_t{12}, std::size_t{100}, file.size() - 20}) {
      EXPECT_EQ(outcome(file.substr(0, size)), prefix + "is truncated") << size;
    }
    const std::string damaged = outcome(file.substr(0, file.size() - 60).append(60, '\0'));
    // HEVC has no checksum, and Debian 13's decoder conceals the damage to the last tile.
    if (std::string_view(format) == "HEIC" && damaged.starts_with("RB")) continue;
    EXPECT_THAT(damaged, testing::StartsWith(prefix + "cannot be decoded: "));
  }
}

}  // namespace
