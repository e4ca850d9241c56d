#include "simulation/core/virtual_time.h"

#include <re2/re2.h>

#include <array>
#include <cinttypes>
#include <cstdio>

#include "crdt/base/duration.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/text/re2_view.h"

namespace simulation {
namespace {

constexpr std::int64_t kSecond = 1'000'000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::size_t kFractionDigits = 6;

// An omitted part of a time counts as 0.
std::int64_t count_in(std::string_view digits) {
  return crdt::parse_integer<std::int64_t>(digits).value_or(0);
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
  static const RE2 kClock(R"((?:(\d{1,4}):)?(\d{1,8}):(\d{1,8})(?:\.(\d{1,6}))?)");
  static const RE2 kSeconds(R"((\d{1,8})\.(\d{1,6})s)");
  std::string hours, minutes, seconds, fraction;
  if (!RE2::FullMatch(slack::re2_view(text), kClock, &hours, &minutes, &seconds, &fraction) &&
      !RE2::FullMatch(slack::re2_view(text), kSeconds, &seconds, &fraction)) {
    return crdt::parse_duration(text);
  }
  fraction.resize(kFractionDigits, '0');
  return Time((count_in(hours) * 60 + count_in(minutes)) * kMinute + count_in(seconds) * kSecond +
              count_in(fraction));
}

}  // namespace simulation
