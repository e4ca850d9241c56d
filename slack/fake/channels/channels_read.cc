// The part of Channels that returns messages to the app.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/fake/channels/channels.h"
#include "slack/fake/core/wire.h"
#include "slack/json/json_reader.h"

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

json Channels::history(const std::string& channel, const json& arguments) const {
  std::vector<const ChannelMessage*> listed;
  for (const ChannelMessage& message : messages(channel)) {
    if (message.seen_by.empty() && message.thread_ts.empty()) listed.push_back(&message);
  }
  std::ranges::reverse(listed);
  return message_page(*this, channel, listed, arguments, true);
}

json Channels::replies(const std::string& channel, const json& arguments) const {
  const std::string ts = string_at(arguments, "ts");
  std::vector<const ChannelMessage*> listed;
  for (const ChannelMessage& message : messages(channel)) {
    const bool in_thread = message.ts == ts || message.thread_ts == ts;
    if (in_thread && message.seen_by.empty()) listed.push_back(&message);
  }
  if (ts.empty() || listed.empty()) return refusal("thread_not_found");
  return message_page(*this, channel, listed, arguments, false);
}

json Channels::describe(const std::string& channel, const ChannelMessage& message) const {
  json out{{"type", "message"}, {"user", message.user}, {"text", message.text}, {"ts", message.ts}};
  out["team"] = setup_.sender_team();
  if (message.user == kBotUserId) {
    out["bot_id"] = kBotId;
    out["app_id"] = kAppId;
  }
  if (!message.subtype.empty()) out["subtype"] = message.subtype;
  if (!message.blocks.empty()) out["blocks"] = json::parse(message.blocks);
  if (!message.attachments.empty()) out["attachments"] = json::parse(message.attachments);
  if (!message.metadata.empty()) out["metadata"] = json::parse(message.metadata);
  if (message.pinned) out["pinned_to"] = {channel};
  if (message.edits > 0) out["edited"] = {{"user", message.user}, {"ts", message.edited_ts}};
  if (!message.thread_ts.empty()) out["thread_ts"] = message.thread_ts;
  const auto reply_count = std::ranges::count_if(messages(channel), [&](const auto& other) {
    return other.thread_ts == message.ts && other.seen_by.empty();
  });
  if (reply_count > 0) {
    out["thread_ts"] = message.ts;
    out["reply_count"] = reply_count;
  }
  for (const auto& [name, users] : message.reactions) {
    out["reactions"].push_back({{"name", name}, {"users", users}, {"count", users.size()}});
  }
  for (const SharedFile& file : message.files) {
    out["files"].push_back(
        {{"id", file.id}, {"name", file.name}, {"title", file.title}, {"size", file.bytes.size()}});
  }
  return out;
}

json Channels::with_permalink(const std::string& channel, const ChannelMessage& message) const {
  std::string digits = message.ts;
  std::erase(digits, '.');
  std::string link = setup_.base_url + "/archives/" + channel + "/p" + digits;
  if (!message.thread_ts.empty()) link += "?thread_ts=" + message.thread_ts + "&cid=" + channel;
  json out = describe(channel, message);
  out["permalink"] = link;
  return out;
}

}  // namespace slack::fake
