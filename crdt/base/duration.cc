#include "crdt/base/duration.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace crdt {
namespace {

struct DurationUnit {
  std::string_view name;  // Any start of it is accepted. The first unit that matches counts.
  std::array<std::string_view, 2> abbreviations;
  std::chrono::milliseconds size;
};

constexpr std::array<DurationUnit, 6> kDurationUnits{
    {{"weeks", {"wk", "wks"}, std::chrono::weeks(1)},
     {"days", {}, std::chrono::days(1)},
     {"hours", {"hr", "hrs"}, std::chrono::hours(1)},
     {"minutes", {"mins"}, std::chrono::minutes(1)},
     {"seconds", {"secs"}, std::chrono::seconds(1)},
     {"milliseconds", {"ms", "msec"}, std::chrono::milliseconds(1)}}};

std::int64_t milliseconds_in(std::string_view name) {
  for (const DurationUnit& unit : kDurationUnits) {
    if (unit.name.starts_with(name) || std::ranges::contains(unit.abbreviations, name))
      return unit.size.count();
  }
  return 0;
}

}  // namespace

std::optional<std::int64_t> parse_amount(
    std::string_view text, const std::function<std::int64_t(std::string_view unit)>& size_of,
    std::int64_t max) {
  const auto skip_spaces = [](std::string_view rest) {
    return rest.substr(std::min(rest.find_first_not_of(" \t"), rest.size()));
  };
  std::string folded(text);
  for (char& c : folded) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  std::string_view rest = skip_spaces(folded);
  std::int64_t total = 0;
  do {
    std::uint32_t count = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), count);
    rest = skip_spaces(rest.substr(static_cast<std::size_t>(end - rest.data())));
    const std::string_view unit = rest.substr(0, rest.find_first_of("0123456789 \t"));
    rest = skip_spaces(rest.substr(unit.size()));
    const std::int64_t size = error != std::errc{} || unit.empty() ? 0 : size_of(unit);
    if (size == 0) return std::nullopt;
    total = count > (max - total) / size ? max : total + count * size;
  } while (!rest.empty());
  return total;
}

std::optional<std::chrono::milliseconds> parse_duration(std::string_view text) {
  using std::chrono::milliseconds;
  if (text == "0") return milliseconds(0);
  const auto total = parse_amount(text, milliseconds_in, milliseconds(kDurationMax).count());
  return total ? std::optional(milliseconds(*total)) : std::nullopt;
}

std::string compact_duration(std::chrono::seconds duration) {
  std::string text;
  std::chrono::milliseconds left = duration;
  for (const DurationUnit& unit : kDurationUnits) {
    if (unit.size > std::chrono::days(1) || left < unit.size) continue;
    text.append(std::to_string(left / unit.size)) += unit.name.front();
    left %= unit.size;
  }
  return text.empty() ? "0s" : text;
}

std::string duration_text(std::chrono::microseconds duration) {
  const std::int64_t seconds =
      std::max<std::int64_t>(0, std::chrono::floor<std::chrono::seconds>(duration).count());
  const auto pair = [](std::int64_t large, const char* unit, std::int64_t small, const char* sub) {
    return std::to_string(large) + unit + (small == 0 ? "" : ' ' + std::to_string(small) + sub);
  };
  if (seconds < 60) return std::to_string(seconds) + " s";
  if (seconds < 3600) return std::to_string(seconds / 60) + " min";
  if (seconds < 86'400) return pair(seconds / 3600, " h", seconds / 60 % 60, " min");
  return pair(seconds / 86'400, " d", seconds / 3600 % 24, " h");
}

}  // namespace crdt
