#include "node/bench/load/table.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace node::bench {

double rounded(double value) {
  return static_cast<double>(static_cast<long long>(value * 1000 + 0.5)) / 1000;
}

OrderedJson rounded(const std::optional<double>& value) {
  return value ? OrderedJson(rounded(*value)) : OrderedJson(nullptr);
}

std::string format(const char* pattern, double value) {
  std::array<char, 64> text{};
  std::snprintf(text.data(), text.size(), pattern, value);
  return text.data();
}

void Table::row(std::string_view name, const std::string& value, const std::string& note) {
  constexpr std::size_t kNameChars = 30;
  constexpr std::size_t kValueChars = 14;
  std::string line = "  " + std::string(name);
  line.resize(std::max(line.size(), kNameChars), ' ');
  const std::size_t pad = kValueChars > value.size() ? kValueChars - value.size() : 0;
  line += std::string(pad, ' ') + value;
  if (!note.empty()) line += "   " + note;
  text_ += line + "\n";
}

}  // namespace node::bench
