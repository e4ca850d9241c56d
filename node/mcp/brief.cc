#include "node/mcp/brief.h"

#include <format>
#include <string>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/utf8.h"

namespace node::mcp {
namespace {

constexpr std::size_t kBriefTextBytesMax = 600;
constexpr std::size_t kBriefItemsMax = 30;

bool says_nothing(const nlohmann::json& value) { return value.empty() || value == false; }

std::string shortened_text(const std::string& text) {
  if (text.size() <= kBriefTextBytesMax) return text;
  return std::format("{}… ({} more bytes)",
                     slack::to_valid_utf8(text.substr(0, kBriefTextBytesMax)),
                     text.size() - kBriefTextBytesMax);
}

// An alert's labels can have any names, so nothing in them is taken for a person.
nlohmann::json shortened(const nlohmann::json& value, bool has_people) {
  if (value.is_string()) return shortened_text(value.get_ref<const std::string&>());
  if (!value.is_structured()) return value;
  if (has_people && value.contains("id") && value.contains("name") && !value["name"].is_null())
    return shortened(value["name"], false);
  nlohmann::json kept(value.type());
  for (const auto& item : value.items()) {
    const bool is_full = kept.size() == kBriefItemsMax;
    if (!is_full && says_nothing(item.value())) continue;
    const nlohmann::json one =
        is_full ? nlohmann::json("… and more") : shortened(item.value(), has_people);
    value.is_array() ? kept.push_back(one) : void(kept[is_full ? "…" : item.key()] = one);
    if (is_full) break;
  }
  return kept;
}

}  // namespace

nlohmann::json brief(const nlohmann::json& object, Keys keys) {
  nlohmann::json kept = nlohmann::json::object();
  for (const std::string_view key : keys) {
    if (const nlohmann::json& value = slack::child(object, key); !says_nothing(value))
      kept[key] = shortened(value, key != "labels" && key != "annotations");
  }
  return kept;
}

nlohmann::json brief_items(const nlohmann::json& list, Keys keys, std::size_t first,
                           std::size_t count) {
  nlohmann::json kept = nlohmann::json::array();
  for (std::size_t i = first; i < list.size() && kept.size() < count; ++i)
    kept.push_back(brief(list[i], keys));
  return kept;
}

}  // namespace node::mcp
