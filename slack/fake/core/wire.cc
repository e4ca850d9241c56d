#include "slack/fake/core/wire.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"

namespace slack::fake {

using nlohmann::json;

json refusal(std::string_view error, const std::string& detail) {
  json body{{"ok", false}, {"error", error}};
  if (!detail.empty()) body["response_metadata"]["messages"].push_back("[ERROR] " + detail);
  return body;
}

std::string ts_text(crdt::WallTime time) {
  constexpr long long kSecond = 1'000'000;
  const long long micros = time.time_since_epoch().count();
  char text[32];
  std::snprintf(text, sizeof text, "%010lld.%06lld", micros / kSecond, micros % kSecond);
  return text;
}

std::int64_t unix_seconds(crdt::WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

json object_argument(const json& arguments, std::string_view name) {
  json value = json_at(arguments, name);
  if (value.is_string()) value = parse_json(string_at(arguments, name)).value_or(json());
  return value.is_object() ? value : json();
}

bool flag_argument(const json& arguments, std::string_view name) {
  const std::string text = string_at(arguments, name);
  return text == "true" || text == "1" || true_at(arguments, name);
}

std::optional<std::int64_t> number_argument(const json& arguments, std::string_view name) {
  const std::string text = string_at(arguments, name);
  std::int64_t number = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
  return parsed.ec == std::errc() ? number : number_at(arguments, name);
}

std::size_t page_size(const json& arguments) {
  constexpr std::int64_t kDefault = 100;
  constexpr std::int64_t kMax = 999;
  const std::int64_t limit = number_argument(arguments, "limit").value_or(kDefault);
  return static_cast<std::size_t>(std::clamp<std::int64_t>(limit, 1, kMax));
}

const json& json_at(const json& object, std::string_view name) {
  static const json kNull;
  const json* found = member(object, name);
  return found == nullptr ? kNull : *found;
}

std::vector<std::string> split_list(std::string_view text, std::string_view separators) {
  std::vector<std::string> pieces;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
    if (end > at) pieces.emplace_back(text.substr(at, end - at));
    at = end + 1;
  }
  return pieces;
}

std::string_view image_format(std::string_view bytes) {
  if (bytes.starts_with("\x89PNG")) return "png";
  if (bytes.starts_with("\xFF\xD8")) return "jpeg";
  return bytes.starts_with("GIF8") ? "gif" : "";
}

}  // namespace slack::fake
