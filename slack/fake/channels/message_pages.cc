#include "slack/fake/channels/message_pages.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::string_view kMessageCursor = "from:";

// Returns one page of `messages`. All timestamps have one length, so they compare as numbers do.
json message_page(const Channels& channels, const std::string& channel,
                  const std::vector<const ChannelMessage*>& messages, const json& arguments,
                  bool newest_first) {
  const bool inclusive = flag_argument(arguments, "inclusive");
  const std::string oldest = string_at(arguments, "oldest");
  const std::string latest = string_at(arguments, "latest");
  std::string from = string_at(arguments, "cursor");
  if (!from.empty() && !from.starts_with(kMessageCursor)) return refusal("invalid_cursor");
  from.erase(0, kMessageCursor.size());

  json answer{{"ok", true}, {"messages", json::array()}, {"has_more", false}};
  json page = json::array();
  for (const ChannelMessage* message : messages) {
    const std::string& ts = message->ts;
    if (!from.empty() && (newest_first ? ts > from : ts < from)) continue;
    if (!latest.empty() && (inclusive ? ts > latest : ts >= latest)) continue;
    if (!oldest.empty() && (inclusive ? ts < oldest : ts <= oldest)) continue;
    if (page.size() == page_size(arguments)) {
      answer["has_more"] = true;
      answer["response_metadata"]["next_cursor"] = std::string(kMessageCursor) + ts;
      break;
    }
    page.push_back(channels.describe(channel, *message));
    if (!flag_argument(arguments, "include_all_metadata")) page.back().erase("metadata");
  }
  answer["messages"] = std::move(page);
  return answer;
}

}  // namespace

json history_page(const Channels& channels, const std::string& channel, const json& arguments) {
  std::vector<const ChannelMessage*> listed;
  for (const ChannelMessage& message : channels.messages(channel)) {
    if (message.seen_by.empty() && message.thread_ts.empty()) listed.push_back(&message);
  }
  std::ranges::reverse(listed);
  return message_page(channels, channel, listed, arguments, true);
}

json replies_page(const Channels& channels, const std::string& channel, const json& arguments) {
  const std::string ts = string_at(arguments, "ts");
  std::vector<const ChannelMessage*> listed;
  for (const ChannelMessage& message : channels.messages(channel)) {
    const bool in_thread = message.ts == ts || message.thread_ts == ts;
    if (in_thread && message.seen_by.empty()) listed.push_back(&message);
  }
  if (ts.empty() || listed.empty()) return refusal("thread_not_found");
  return message_page(channels, channel, listed, arguments, false);
}

}  // namespace slack::fake
