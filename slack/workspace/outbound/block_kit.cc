#include "slack/workspace/outbound/block_kit.h"

#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack::kit {

using nlohmann::json;

json text(std::string_view plain, std::size_t chars_max) {
  std::string escaped;
  append_escaped_cut(escaped, plain, chars_max);
  return {{"type", "plain_text"}, {"text", escaped}, {"emoji", true}};
}

json section(std::string_view plain, json accessory) {
  json block = {{"type", "section"}, {"text", text(plain)}};
  if (!accessory.is_null()) block["accessory"] = std::move(accessory);
  return block;
}

json actions(json elements) { return {{"type", "actions"}, {"elements", std::move(elements)}}; }

json button(std::string_view label, std::string_view action_id) {
  return {{"type", "button"}, {"text", text(label)}, {"action_id", action_id}};
}

json link_button(std::string_view label, std::string_view url) {
  json element = button(label, "link");
  element["url"] = url;
  element["style"] = "primary";
  return element;
}

json confirmed(json button, std::string_view question) {
  button["style"] = "danger";
  button["confirm"] = {{"title", text("Are you sure?")},
                       {"text", text(question)},
                       {"confirm", button.at("text")},
                       {"deny", text("Cancel")}};
  return button;
}

json option(std::string_view label, std::string_view value) {
  constexpr std::size_t kOptionCharsMax = 75;
  return {{"text", text(label, kOptionCharsMax)}, {"value", value}};
}

json input(std::string_view id, std::string_view label, std::string_view hint, json element) {
  element["action_id"] = id;
  json block = {{"type", "input"},
                {"block_id", id},
                {"optional", true},
                {"label", text(label)},
                {"element", std::move(element)}};
  if (!hint.empty()) block["hint"] = text(hint);
  return block;
}

json modal(std::string_view title, json blocks) {
  return {{"type", "modal"},
          {"title", text(title)},
          {"close", text("Close")},
          {"blocks", std::move(blocks)}};
}

json message_blocks(const std::vector<Block>& blocks) { return json::parse(to_json(blocks)); }

json home(const std::vector<Block>& blocks) {
  return {{"type", "home"}, {"blocks", message_blocks(blocks)}};
}

// blocks.validate refuses a message that has the fallback text.
json message(const MessageText& content) { return {{"blocks", json::parse(content.blocks)}}; }

}  // namespace slack::kit
