#include "slack/workspace/inbound/message_text.h"

#include <nlohmann/json.hpp>
#include <string_view>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"

namespace slack {
namespace {

// Slack puts these in place of a fallback text that the app has not given.
bool is_placeholder_text(std::string_view text) {
  text = trim(text);
  return text.empty() || text == "[no preview available]" ||
         text == "This content can't be displayed.";
}

void append_text_line(std::string& text, std::string_view line) {
  if (!is_placeholder_text(line)) text.append(text.empty() ? "" : "\n").append(trim(line));
}

// Rich text is literal. In a plain_text object, Slack has already replaced ampersands.
std::string literal_markup(std::string_view plain, bool has_entities) {
  std::string out;
  for (const char c : plain) {
    const bool special = c == '<' || c == '>' || (c == '&' && !has_entities);
    special ? out.append(c == '<' ? "&lt;" : c == '>' ? "&gt;" : "&amp;") : out.append(1, c);
  }
  return out;
}

std::string element_text(const nlohmann::json& element) {
  const std::string type = string_at(element, "type");
  std::string text = string_at(element, "text");
  if (type == "mrkdwn") return text;
  if (type == "plain_text") return literal_markup(text, true);
  if (type == "text" || type == "markdown") return literal_markup(text, false);
  if (type == "link") {
    return '<' + literal_markup(string_at(element, "url"), false) + (text.empty() ? "" : "|") +
           literal_markup(text, false) + '>';
  }
  if (type == "user") return "<@" + string_at(element, "user_id") + '>';
  if (type == "channel") return "<#" + string_at(element, "channel_id") + '>';
  if (type == "usergroup") return "<!subteam^" + string_at(element, "usergroup_id") + '>';
  if (type == "broadcast") return '@' + string_at(element, "range");
  if (type == "emoji") return ':' + string_at(element, "name") + ':';
  if (type == "image") return literal_markup(string_at(element, "alt_text"), true);
  text.clear();
  if (type == "section" || type == "header") {
    append_text_line(text, element_text(child(element, "text")));
    for (const auto& field : child(element, "fields")) append_text_line(text, element_text(field));
  } else if (type == "context" || type == "rich_text" || type == "rich_text_list") {
    for (const auto& part : child(element, "elements")) append_text_line(text, element_text(part));
  } else if (type.starts_with("rich_text_")) {
    for (const auto& part : child(element, "elements")) text += element_text(part);
  }
  return text;
}

std::string blocks_text(const nlohmann::json& holder) {
  std::string text;
  for (const auto& block : child(holder, "blocks")) append_text_line(text, element_text(block));
  return text;
}

std::string attachment_text(const nlohmann::json& attachment) {
  std::string text;
  for (const char* name : {"pretext", "title", "text"}) {
    append_text_line(text, string_at(attachment, name));
  }
  for (const auto& field : child(attachment, "fields")) {
    const std::string title = string_at(field, "title");
    append_text_line(text, title + (title.empty() ? "" : ": ") + string_at(field, "value"));
  }
  if (string_at(attachment, "text").empty()) {
    append_text_line(text, blocks_text(attachment));
    for (const auto& forwarded : child(attachment, "message_blocks")) {
      append_text_line(text, blocks_text(child(forwarded, "message")));
    }
  }
  if (text.empty()) append_text_line(text, string_at(attachment, "fallback"));
  return text;
}

}  // namespace

std::string message_text(const nlohmann::json& message) {
  std::string text = string_at(message, "text");
  if (is_placeholder_text(text)) text = blocks_text(message);
  const bool has_text = !text.empty();
  for (const auto& attachment : child(message, "attachments")) {
    const bool is_preview = (member(attachment, "from_url") != nullptr ||
                             member(attachment, "app_unfurl_url") != nullptr) &&
                            !true_at(attachment, "is_share");
    if (!is_preview || !has_text) append_text_line(text, attachment_text(attachment));
  }
  for (const auto& file : child(message, "files")) {
    if (text.empty()) append_text_line(text, string_at(file, "title"));
  }
  return text;
}

}  // namespace slack
