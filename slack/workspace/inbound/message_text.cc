#include "slack/workspace/inbound/message_text.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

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

std::string element_text(const nlohmann::json& element);

std::string table_text(const nlohmann::json& table) {
  std::string text;
  for (const auto& row : child(table, "rows")) {
    std::string line;
    for (bool is_first = true; const auto& cell : row)
      line.append(std::exchange(is_first, false) ? "" : " | ").append(element_text(cell));
    std::ranges::replace(line, '\n', ' ');
    append_text_line(text, line);
  }
  return text;
}

std::string element_text(const nlohmann::json& element) {
  const std::string type = string_at(element, "type");
  std::string text = string_at(element, "text");
  if (type == "mrkdwn") return text;
  if (type == "plain_text") return literal_markup(text, true);
  if (type == "raw_number" && text.empty() && child(element, "value").is_number())
    return child(element, "value").dump();
  if (type == "text" || type == "markdown" || type.starts_with("raw_"))
    return literal_markup(text, false);
  if (type == "date") return literal_markup(string_at(element, "fallback"), false);
  if (type == "color") return literal_markup(string_at(element, "value"), false);
  if (type == "video") return element_text(child(element, "title"));
  if (type.ends_with("table")) return table_text(element);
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

// `text` repeats the blocks of this type, and has their formatting.
bool is_rich_text(const nlohmann::json& block) { return string_at(block, "type") == "rich_text"; }

void append_blocks(std::string& text, const nlohmann::json& holder, bool with_rich_text) {
  for (const auto& block : child(holder, "blocks")) {
    if (with_rich_text || !is_rich_text(block)) append_text_line(text, element_text(block));
  }
}

// Slack shows the blocks in place of `text`, which is then only for notifications.
std::string body_text(const nlohmann::json& message) {
  std::string own = string_at(message, "text");
  if (is_placeholder_text(own)) own.clear();
  const nlohmann::json& blocks = child(message, "blocks");
  std::string shown;
  if (own.empty() || !std::all_of(blocks.begin(), blocks.end(), is_rich_text))
    append_blocks(shown, message, true);
  return shown.empty() ? own : shown;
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
  const bool lacks_text = is_placeholder_text(string_at(attachment, "text"));
  const nlohmann::json& forwarded = child(attachment, "message_blocks");
  if (forwarded.empty()) append_blocks(text, attachment, lacks_text);
  for (const auto& one : forwarded) append_blocks(text, child(one, "message"), lacks_text);
  if (text.empty()) append_text_line(text, string_at(attachment, "fallback"));
  return text;
}

void append_attachments(std::string& text, const nlohmann::json& message, bool with_previews) {
  for (const auto& attachment : child(message, "attachments")) {
    const bool is_preview = (member(attachment, "from_url") != nullptr ||
                             member(attachment, "app_unfurl_url") != nullptr) &&
                            !true_at(attachment, "is_share");
    if (with_previews || !is_preview) append_text_line(text, attachment_text(attachment));
  }
}

}  // namespace

std::string message_text(const nlohmann::json& message) {
  std::string text = body_text(message);
  append_attachments(text, message, text.empty());
  for (const auto& file : child(message, "files"))
    append_text_line(text, literal_markup(string_at(file, "title"), true));
  return text;
}

std::string attached_text(const nlohmann::json& message) {
  std::string text;
  append_blocks(text, message, false);
  append_attachments(text, message, false);
  return text;
}

}  // namespace slack
