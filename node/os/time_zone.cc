#include "node/os/time_zone.h"

#include <absl/time/time.h>

#include <algorithm>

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

}  // namespace node
