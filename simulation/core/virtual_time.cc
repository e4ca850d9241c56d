#include "simulation/core/virtual_time.h"

#include <array>
#include <cinttypes>
#include <cstdio>

#include "crdt/base/parse_integer.h"

namespace simulation {
namespace {

constexpr std::int64_t kSecond = 1'000'000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::size_t kFractionDigits = 6;

std::optional<std::int64_t> count_in(std::string_view digits) {
  const auto count = crdt::parse_integer<std::int64_t>(digits);
  return count && *count >= 0 ? count : std::nullopt;
}

}  // namespace

std::string to_text(Time time) {
  const std::int64_t micros = time.count();
  std::array<char, 40> text{};
  std::snprintf(text.data(), text.size(), "%" PRId64 ":%02" PRId64 ".%06" PRId64, micros / kMinute,
                micros % kMinute / kSecond, micros % kSecond);
  return text.data();
}

std::optional<Time> parse_time(std::string_view text) {
  const std::size_t colon = text.find(':');
  const std::size_t point = text.find('.');
  if (colon == std::string_view::npos || point == std::string_view::npos || point < colon)
    return {};
  const auto minutes = count_in(text.substr(0, colon));
  const auto seconds = count_in(text.substr(colon + 1, point - colon - 1));
  const std::string_view fraction = text.substr(point + 1);
  const auto micros = count_in(fraction);
  if (!minutes || !seconds || !micros || fraction.size() != kFractionDigits) return {};
  return Time(*minutes * kMinute + *seconds * kSecond + *micros);
}

}  // namespace simulation
