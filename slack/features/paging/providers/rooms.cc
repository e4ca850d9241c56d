#include "slack/features/paging/providers/rooms.h"

#include <algorithm>

#include "crdt/base/bytes.h"

namespace slack::paging {
namespace {

constexpr std::string_view kZeroWidthSpace = "\u200b";
constexpr std::string_view kMarkdownMarks = R"(\`*_~[]()<>#|-+=.:!&$)";
constexpr std::size_t kMarkdownTextBytesMin = 16;

std::string markdown_link_target(std::string_view url) {
  constexpr std::string_view kUnsafe = R"(<>|()[]\`*@")";
  std::string target;
  for (const char c : url) {
    const bool is_safe = c > ' ' && c <= '~' && kUnsafe.find(c) == kUnsafe.npos;
    target += is_safe ? std::string(1, c) : '%' + crdt::to_hex(std::string(1, c));
  }
  return '<' + target + '>';
}

}  // namespace

SendResult read_room_result(const Notification& notification, const HttpResult& response) {
  const int status = response.status;
  if (status != 401 && status != 403 && status != 404 && status != 410)
    return read_http_status(notification, response);
  return {"HTTP " + std::to_string(status) + ", the webhook was refused or has been deleted", true};
}

// A backslash does not keep Mattermost from reading "@channel" or Slack's "<!channel>".
std::string to_inert_markdown(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    if (text.starts_with("https://") || text.starts_with("http://")) {
      const std::string_view url = text.substr(0, text.find_first_of(" \n"));
      out += markdown_link_target(url);
      text.remove_prefix(url.size());
      continue;
    }
    const char c = text.front();
    text.remove_prefix(1);
    if (kMarkdownMarks.find(c) != kMarkdownMarks.npos) out += '\\';
    out += c;
    if (c == '@' || c == '<') out += kZeroWidthSpace;
  }
  return out;
}

std::string markdown_message(const Notification& notification, std::size_t bytes_max) {
  std::string link;
  for (const auto& [label, url] : notification.actions()) {
    if (link.size() > kPushUrlCharsMax) break;
    link += crdt::concat(link.empty() ? "[" : " · [", label, "](", markdown_link_target(url), ")");
  }
  for (std::size_t bytes = kPushTextBytesMax;; bytes = bytes * 3 / 4) {
    std::string message =
        "**" +
        to_inert_markdown(cut_to_bytes(notification.title, std::min(bytes, kPushTitleBytesMax))) +
        "**\n" + to_inert_markdown(cut_to_bytes(notification.text, bytes)) + "\n\n" + link;
    if (message.size() <= bytes_max || bytes <= kMarkdownTextBytesMin) return message;
  }
}

}  // namespace slack::paging
