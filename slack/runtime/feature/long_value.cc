#include "slack/runtime/feature/long_value.h"

#include <string_view>

#include "crdt/base/request_id.h"
#include "crdt/document/path.h"

namespace slack {
namespace {

constexpr std::string_view kValuePartsPath = "parts";

std::string value_part_path(std::string_view parts, std::size_t number) {
  return crdt::concat(parts, "/", std::to_string(number));
}

}  // namespace

std::string write_value_parts(crdt::Edit& edit, std::string json) {
  const bool fits = json.size() <= crdt::kValueBytesMax;
  const std::string parts =
      fits ? "" : crdt::child_path(kValuePartsPath, to_string(crdt::request_id_of({json})));
  crdt::for_each_below(edit.document(), kValuePartsPath, [&](const std::string& path, auto, auto) {
    if (fits || !path.starts_with(parts)) edit.remove(path);
  });
  if (fits) return json;
  for (std::size_t i = 0; i * crdt::kValueBytesMax < json.size(); ++i)
    edit.write(value_part_path(parts, i),
               json.substr(i * crdt::kValueBytesMax, crdt::kValueBytesMax));
  return crdt::concat("\"", parts, "\"");
}

std::string whole_value(const crdt::Document& document, const crdt::Leaf& value) {
  const std::string& text = value.value;
  if (!text.starts_with('"')) return text;
  const std::string_view parts = std::string_view(text).substr(1, text.size() - 2);
  std::string json;
  for (std::size_t i = 0; parts.starts_with(kValuePartsPath); ++i) {
    const crdt::Leaf* part = document.winner(value_part_path(parts, i));
    if (part == nullptr) break;
    json += part->value;
  }
  return json.empty() ? text : json;
}

}  // namespace slack
