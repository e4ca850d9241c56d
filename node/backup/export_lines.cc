#include "node/backup/export_lines.h"

#include <utf8proc.h>

#include <array>
#include <utility>

#include "node/os/text_file.h"

namespace node {

ExportLines::ExportLines(std::istream& in, std::size_t line_bytes_max)
    : in_(*in.rdbuf()), line_bytes_max_(line_bytes_max) {
  // Neither byte occurs in UTF-8.
  const int first = in_.sgetc();
  if (first == 0xff) encoding_ = Encoding::kUtf16LittleEndian;
  if (first == 0xfe) encoding_ = Encoding::kUtf16BigEndian;
}

int ExportLines::read_unit() {
  const int first = in_.sbumpc();
  if (first < 0 || encoding_ == Encoding::kUtf8) return first;
  const int second = in_.sbumpc();
  if (second < 0) return second;
  return encoding_ == Encoding::kUtf16BigEndian ? first << 8 | second : second << 8 | first;
}

// An unpaired surrogate becomes invalid UTF-8, which the JSON parser refuses.
void ExportLines::append_utf16(int unit, std::string& line) {
  const auto is_surrogate = [](int code, int first) { return (code & ~0x3ff) == first; };
  int code = unit;
  if (is_surrogate(unit, 0xd800)) {
    const int low = read_unit();
    if (is_surrogate(low, 0xdc00)) code = 0x10000 + ((unit & 0x3ff) << 10 | (low & 0x3ff));
  }
  std::array<utf8proc_uint8_t, 4> bytes{};
  const utf8proc_ssize_t size = utf8proc_encode_char(code, bytes.data());
  line.append(bytes.begin(), bytes.begin() + size);
}

bool ExportLines::read_line(std::string& line) {
  line.clear();
  int unit = read_unit();
  if (std::exchange(after_return_, false) && unit == '\n') unit = read_unit();
  if (unit < 0) return false;
  ++number_;
  for (; unit >= 0 && unit != '\n' && unit != '\r'; unit = read_unit()) {
    if (line.size() >= line_bytes_max_) {
      too_long_ = true;
      return false;
    }
    if (encoding_ == Encoding::kUtf8) {
      line += static_cast<char>(unit);
    } else {
      append_utf16(unit, line);
    }
  }
  after_return_ = unit == '\r';
  return true;
}

bool ExportLines::next(std::string& line) {
  while (!too_long_ && read_line(line)) {
    line = std::string(without_padding(line));
    if (!line.empty()) return true;
  }
  return false;
}

}  // namespace node
