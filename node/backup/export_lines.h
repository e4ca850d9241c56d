// Reads the lines of an export as they were written, however the file has been saved since.
//
// It accepts UTF-8 with or without a byte order mark, UTF-16 with one, and LF, CRLF or CR line
// endings. It drops blank lines and the white space around each line. None of this can alter the
// data, because JSON escapes control characters in strings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <string>

namespace node {

class ExportLines {
 public:
  // Above the largest document with every byte escaped.
  static constexpr std::size_t kLineBytesMax = 128 << 20;

  // `in` must be at its start and outlive this object.
  explicit ExportLines(std::istream& in, std::size_t line_bytes_max = kLineBytesMax);

  // Reads the next line as UTF-8. Returns false at the end of the file, or if it is too long.
  [[nodiscard]] bool next(std::string& line);

  // The position of the last line in the file, counting blank ones, from 1.
  [[nodiscard]] std::uint64_t number() const { return number_; }
  [[nodiscard]] bool too_long() const { return too_long_; }

 private:
  enum class Encoding { kUtf8, kUtf16LittleEndian, kUtf16BigEndian };

  [[nodiscard]] int read_unit();  // Returns a code unit, or -1 at the end.
  void append_utf16(int unit, std::string& line);
  [[nodiscard]] bool read_line(std::string& line);

  std::streambuf& in_;
  std::size_t line_bytes_max_;
  Encoding encoding_ = Encoding::kUtf8;
  std::uint64_t number_ = 0;
  bool after_return_ = false;  // The previous line ended with CR, so an LF belongs to it.
  bool too_long_ = false;
};

}  // namespace node
