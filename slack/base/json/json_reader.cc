#include "slack/base/json/json_reader.h"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>

namespace slack {
namespace {

// The parser's error message spells out the text since the last string, in 8 bytes for each line
// break or tab.
constexpr std::size_t kJsonControlsMax = 1 << 20;

struct JsonExtent {
  std::size_t nesting = 0;
  std::size_t values = 1;
  std::size_t controls = 0;  // The most control characters between two strings.
};

// Exact for valid JSON. For other text, it bounds what the parser builds before it fails.
JsonExtent json_extent_of(std::string_view text) {
  JsonExtent extent;
  std::size_t depth = 0;
  std::size_t controls = 0;
  bool in_string = false;
  bool expects_item = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (in_string) {
      if (c == '\\') ++i;
      if (c == '"') in_string = false;
      continue;
    }
    if (static_cast<unsigned char>(c) < ' ')
      extent.controls = std::max(extent.controls, ++controls);
    if (static_cast<unsigned char>(c) <= ' ') continue;
    const bool opens = c == '[' || c == '{';
    const bool closes = c == ']' || c == '}';
    if (expects_item && !closes) ++extent.values;
    expects_item = opens || c == ',';
    in_string = c == '"';
    if (in_string) controls = 0;
    if (opens) extent.nesting = std::max(extent.nesting, ++depth);
    if (closes && depth > 0) --depth;
  }
  return extent;
}

}  // namespace

std::optional<std::string> json_limit_exceeded(std::string_view text, std::size_t values_max) {
  const JsonExtent extent = json_extent_of(text);
  if (extent.nesting > kJsonNestingMax) {
    return "is nested more than " + std::to_string(kJsonNestingMax) + " levels deep";
  }
  if (extent.controls > kJsonControlsMax) {
    return "has more than " + std::to_string(kJsonControlsMax) + " line breaks and tabs in a row";
  }
  if (extent.values <= values_max) return std::nullopt;
  return "has more than " + std::to_string(values_max) + " JSON values";
}

std::optional<nlohmann::json> parse_json(std::string_view text) {
  if (json_limit_exceeded(text)) return std::nullopt;
  nlohmann::json value = nlohmann::json::parse(text, nullptr, false);
  if (value.is_discarded()) return std::nullopt;
  return value;
}

const nlohmann::json* member(const nlohmann::json& value, std::string_view name) {
  if (!value.is_object()) return nullptr;
  const auto found = value.find(name);
  return found == value.end() ? nullptr : &*found;
}

const nlohmann::json& child(const nlohmann::json& value, std::string_view name) {
  static const nlohmann::json kNull;
  const nlohmann::json* found = member(value, name);
  return found != nullptr ? *found : kNull;
}

nlohmann::json text_or_null(std::string_view text) {
  return text.empty() ? nlohmann::json() : nlohmann::json(text);
}

std::string json_text(const nlohmann::json& value) {
  return value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string string_at(const nlohmann::json& object, std::string_view name) {
  const nlohmann::json* found = member(object, name);
  return found != nullptr && found->is_string() ? found->get<std::string>() : std::string();
}

std::optional<std::int64_t> number_at(const nlohmann::json& object, std::string_view name) {
  const nlohmann::json* found = member(object, name);
  if (found == nullptr || !found->is_number_integer()) return std::nullopt;
  const bool too_great = found->is_number_unsigned() &&
                         found->get<std::uint64_t>() >
                             static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  if (too_great) return std::nullopt;
  return found->get<std::int64_t>();
}

bool true_at(const nlohmann::json& object, std::string_view name) {
  const nlohmann::json* found = member(object, name);
  return found != nullptr && found->is_boolean() && found->get<bool>();
}

}  // namespace slack
