#include "slack/oncall/values.h"

#include <array>
#include <charconv>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>

#include "slack/feature/shared_config.h"
#include "slack/ids/person_id.h"
#include "slack/text/calendar.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kPatternsMax = 50;
constexpr std::size_t kPatternCharsMax = 200;

struct DelayUnit {
  std::string_view name;  // Any start of it, or of its plural, is accepted.
  std::int64_t seconds;
};

constexpr std::array<DelayUnit, 4> kDelayUnits{
    {{"days", 86'400}, {"hours", 3'600}, {"minutes", 60}, {"seconds", 1}}};

std::optional<std::chrono::seconds> parse_delay(std::string_view text) {
  if (text == "0") return std::chrono::seconds(0);
  std::chrono::seconds total{0};
  do {
    std::uint32_t count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    const std::string_view name = text.substr(0, text.find_first_of("0123456789"));
    text.remove_prefix(name.size());
    const auto* unit = std::ranges::find_if(
        kDelayUnits, [&](const DelayUnit& one) { return one.name.starts_with(name); });
    if (error != std::errc{} || name.empty() || unit == kDelayUnits.end()) return std::nullopt;
    total += std::chrono::seconds(count * unit->seconds);
  } while (!text.empty());
  return total;
}

}  // namespace

std::string read_person(const ValueReader& value) {
  return read_person_id(value, R"(a Slack user's id, such as "U012AB3CD")");
}

std::string read_name(const ValueReader& value) {
  std::string name = to_lower(value.text(1, 200));
  if (!is_setting_name(name)) value.fail(kSettingNameRule);
  return name;
}

crdt::WallTime read_instant(const ValueReader& value) {
  const auto time = parse_rfc3339(value.text(1, 40));
  if (time && *time < kLatestTime) return *time;
  value.fail(R"(expected a time with its offset, such as "2026-03-29T01:00:00Z", before 2100)");
  return {};
}

std::chrono::seconds read_delay(const ValueReader& value, std::chrono::seconds min,
                                std::chrono::seconds max) {
  std::string text = to_lower(value.text(1, 40));
  std::erase(text, ' ');
  const auto delay = parse_delay(text);
  if (delay && *delay >= min && *delay <= max) return *delay;
  value.fail("expected a duration from " + delay_text(min) + " to " + delay_text(max) +
             R"(, such as "10m" or "1h30m")");
  return min;
}

std::string delay_text(std::chrono::seconds delay) {
  std::string text;
  std::int64_t left = delay.count();
  for (const DelayUnit& unit : kDelayUnits) {
    if (left >= unit.seconds) text.append(std::to_string(left / unit.seconds)) += unit.name.front();
    left %= unit.seconds;
  }
  return text.empty() ? "0s" : text;
}

LabelPatterns read_label_patterns(const ValueReader& value) {
  LabelPatterns all;
  for (const std::string& label : value.keys()) {
    const ValueReader given = value[label];
    std::vector<std::string> patterns;
    for (const ValueReader& item :
         given.json().is_array() ? given.items(1, kPatternsMax) : std::vector{given}) {
      patterns.push_back(item.json().is_boolean() ? item.json().dump()
                                                  : to_lower(item.text(0, kPatternCharsMax)));
    }
    all[std::string(trim(label))] = std::move(patterns);
  }
  return all;
}

}  // namespace slack::oncall
