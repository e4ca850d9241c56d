#include "node/os/time_zone.h"

#include <absl/time/time.h>

#include <algorithm>
#include <ctime>

#include "slack/base/text/ascii.h"

namespace node {

std::optional<std::chrono::seconds> utc_offset_of(const std::string& zone, crdt::WallTime time) {
  // Abseil would also open any path that it is given.
  const auto is_name_char = [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || c == '/' || c == '_' || c == '-' ||
           c == '+';
  };
  absl::TimeZone rules;
  if (zone.empty() || !slack::is_upper(zone.front()) || !std::ranges::all_of(zone, is_name_char) ||
      !absl::LoadTimeZone(zone, &rules)) {
    return std::nullopt;
  }
  const auto micros = time.time_since_epoch().count();
  return std::chrono::seconds(rules.At(absl::FromUnixMicros(micros)).offset);
}

std::chrono::seconds machine_utc_offset(crdt::WallTime time) {
  // Unlike Abseil, the C library also reads a rule in TZ, such as "CET-1CEST".
  const std::time_t seconds =
      std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
  std::tm local{};
  ::tzset();
  return std::chrono::seconds(::localtime_r(&seconds, &local) == nullptr ? 0 : local.tm_gmtoff);
}

}  // namespace node
