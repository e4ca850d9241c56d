#include "node/cli/common/since_option.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "crdt/base/parse_integer.h"
#include "node/audit/query.h"
#include "slack/text/ascii.h"

namespace node::cli {

crdt::Result<crdt::WallTime> parse_since(std::string_view text, crdt::WallTime now) {
  constexpr std::string_view kUnits = "smhdw";
  constexpr std::array<std::int64_t, 5> kUnitSeconds{1, 60, 3'600, 86'400, 604'800};
  text = slack::trim(text);
  const std::size_t unit = text.empty() ? kUnits.npos : kUnits.find(slack::to_lower(text.back()));
  if (unit == kUnits.npos) {
    if (const auto time = parse_audit_time(text)) return *time;
  } else if (const auto count =
                 crdt::parse_integer<std::uint16_t>(text.substr(0, text.size() - 1))) {
    const crdt::WallTime time = now - std::chrono::seconds(*count * kUnitSeconds.at(unit));
    return std::max(time, crdt::WallTime());
  }
  return crdt::Error(std::string("--since must be ") + kSinceForms);
}

}  // namespace node::cli
