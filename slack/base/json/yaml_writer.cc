#include "slack/base/json/yaml_writer.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <vector>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr std::size_t kYamlColumns = 100;

// YAML forbids these, or takes them for line breaks.
bool needs_yaml_escape(char32_t point) {
  return is_unicode_control(point) || point < ' ' || (point >= 0x7F && point < 0xA0) ||
         point == 0xFEFF || point == 0xFFFE || point == 0xFFFF;
}

std::string escaped_for_yaml(std::string_view text, bool is_quoted) {
  const std::string valid = to_valid_utf8(text);
  std::string out;
  std::size_t at = 0;
  for (const char32_t point : to_code_points(valid)) {
    const std::size_t size = point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    if (is_quoted && (point == '"' || point == '\\')) out += '\\';
    out += needs_yaml_escape(point) && size < 4 ? "\\u" + code_point_digits(point)
                                                : valid.substr(at, size);
    at += size;
  }
  return out;
}

// Also quotes what YAML 1.1 takes for a boolean, a number or a time, for the sake of other tools.
std::string yaml_text(std::string_view text) {
  constexpr std::array<std::string_view, 9> kWords{"null", "true", "false", "yes", "no",
                                                   "on",   "off",  "y",     "n"};
  const auto is_safe = [](char c) {
    return is_letter(c) || is_digit(c) || std::string_view(" -_./@+").contains(c);
  };
  const bool is_duration = text.size() > 1 && is_digit(text.front()) &&
                           text.find_first_not_of("0123456789dhms") == text.npos &&
                           !is_digit(text.back());
  const bool is_plain = !text.empty() && (is_letter(text.front()) || is_duration) &&
                        text.back() != ' ' && std::ranges::all_of(text, is_safe) &&
                        !std::ranges::contains(kWords, to_lower(text));
  return is_plain ? std::string(text) : '"' + escaped_for_yaml(text, true) + '"';
}

std::vector<std::string> keys_in_reading_order(const nlohmann::json& object) {
  constexpr std::array<std::string_view, 25> kFirst{
      "name", "title",    "match", "team",   "user",  "email",  "sms",   "voice",
      "ntfy", "pushover", "slack", "policy", "trial", "zone",   "start", "effective_from",
      "end",  "period",   "lasts", "days",   "from",  "to_day", "to",    "notify",
      "steps"};
  std::vector<std::string> keys;
  for (const auto& item : object.items()) keys.push_back(item.key());
  std::ranges::stable_sort(keys, {},
                           [&](const std::string& key) { return std::ranges::find(kFirst, key); });
  return keys;
}

std::string flow_yaml(const nlohmann::json& value) {
  if (value.is_string()) return yaml_text(value.get_ref<const std::string&>());
  if (!value.is_structured()) return json_text(value);
  std::string out;
  if (value.is_array()) {
    for (const nlohmann::json& item : value)
      out.append(out.empty() ? "" : ", ").append(flow_yaml(item));
    return '[' + out + ']';
  }
  for (const std::string& key : keys_in_reading_order(value))
    out.append(out.empty() ? "" : ", ")
        .append(yaml_text(key))
        .append(": ")
        .append(flow_yaml(value[key]));
  return '{' + out + '}';
}

// Returns the flow style if that fits after `column`, and otherwise "".
std::string one_line_yaml(const nlohmann::json& value, std::size_t column) {
  std::string flow = flow_yaml(value);
  return value.is_structured() && !value.empty() && column + flow.size() > kYamlColumns ? "" : flow;
}

// REQUIRES a list or an object that is not empty.
std::string block_yaml(const nlohmann::json& value, std::size_t indent) {
  std::string out;
  if (value.is_object()) {
    for (const std::string& key : keys_in_reading_order(value))
      out += yaml_entry(key, value[key], indent);
    return out;
  }
  for (const nlohmann::json& item : value) {
    const std::string line = one_line_yaml(item, indent + 2);
    out.append(indent, ' ').append("- ");
    out += line.empty() ? block_yaml(item, indent + 2).substr(indent + 2) : line + '\n';
  }
  return out;
}

}  // namespace

std::string yaml_entry(std::string_view key, const nlohmann::json& value, std::size_t indent) {
  const std::string head = std::string(indent, ' ') + yaml_text(key) + ':';
  const std::string line = one_line_yaml(value, head.size() + 1);
  return line.empty() ? head + '\n' + block_yaml(value, indent + 2) : head + ' ' + line + '\n';
}

std::string yaml_comment(std::string_view text, std::size_t indent) {
  const std::string escaped = escaped_for_yaml(text, false);
  const std::size_t width = kYamlColumns - indent - 2;
  std::string out;
  for (std::string_view rest = escaped; !rest.empty();) {
    std::size_t end = rest.size() > width ? rest.rfind(' ', width) : rest.size();
    if (end == rest.npos || end == 0) end = std::min(rest.find(' ', 1), rest.size());
    out.append(indent, ' ').append("# ").append(rest.substr(0, end)) += '\n';
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return out;
}

}  // namespace slack
