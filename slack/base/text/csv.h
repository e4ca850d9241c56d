// Writes CSV (RFC 4180) that is safe to open in a spreadsheet.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Returns one cell for a text. An apostrophe is put before text that could start a formula.
[[nodiscard]] inline std::string csv_cell(std::string_view text) {
  const std::size_t first = text.find_first_not_of(' ');
  const auto starts_with_any = [&](auto... marks) {
    return first != text.npos && (text.substr(first).starts_with(marks) || ...);
  };
  const bool formula =
      starts_with_any('=', '+', '-', '@', '\t', '\r', '\n', "＝", "＋", "－", "＠");
  // Some locales split at semicolons or tabs.
  if (!formula && text.find_first_of(",;\"\t\r\n") == text.npos) return std::string(text);
  std::string cell = formula ? "\"'" : "\"";
  for (const char c : text) cell.append(c == '"' ? 2 : 1, c);
  return cell + '"';
}

}  // namespace slack
