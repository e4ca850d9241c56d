#include "node/backup/export_lines.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <sstream>
#include <utility>
#include <vector>

#include "crdt/base/rng.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

using NumberedExportLines = std::vector<std::pair<std::uint64_t, std::string>>;

NumberedExportLines read_export_lines(const std::string& text) {
  std::istringstream in(text);
  node::ExportLines reader(in);
  NumberedExportLines lines;
  for (std::string line; reader.next(line);) lines.emplace_back(reader.number(), line);
  return lines;
}

TEST(ExportLines, PaddingAndLineEndingsChangeNeitherTextNorNumbers) {
  crdt::Rng rng(tests::seed_of(1));
  const std::array<const char*, 3> endings = {"\n", "\r\n", "\r"};
  const std::array<const char*, 3> paddings = {"", " ", "\t  "};
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    const char* ending = endings.at(rng.below(3));
    std::string text = rng.below(2) == 0 ? "\xef\xbb\xbf" : "";
    NumberedExportLines expected;
    for (std::uint64_t number = 1; number <= 6; ++number) {
      text += paddings.at(rng.below(3));
      if (rng.below(3) > 0) {
        expected.emplace_back(number, "{\"é\": " + std::to_string(rng.next()) + "}");
        text += expected.back().second + paddings.at(rng.below(3));
      }
      if (number < 6 || rng.below(2) == 0) text += ending;
    }
    ASSERT_EQ(read_export_lines(text), expected) << text;
  }
}

// Windows PowerShell's > writes UTF-16.
TEST(ExportLines, ReadsUtf16InBothByteOrders) {
  std::string little;
  std::string big;
  for (const char16_t unit : std::u16string(u"\ufeff{é\u0a0d🔥}\r\n\r\n{}\r\n")) {
    little += {static_cast<char>(unit & 0xff), static_cast<char>(unit >> 8)};
    big += {static_cast<char>(unit >> 8), static_cast<char>(unit & 0xff)};
  }
  const NumberedExportLines expected = {{1, "{é\u0a0d🔥}"}, {3, "{}"}};
  EXPECT_EQ(read_export_lines(little), expected);
  EXPECT_EQ(read_export_lines(big), expected);
}

TEST(ExportLines, StopsAtALineThatIsTooLong) {
  std::istringstream in("1234\n12345\n1\n");
  node::ExportLines reader(in, 4);
  std::string line;
  EXPECT_TRUE(reader.next(line));
  EXPECT_FALSE(reader.next(line));
  EXPECT_TRUE(reader.too_long());
  EXPECT_EQ(reader.number(), 2U);
}

}  // namespace
