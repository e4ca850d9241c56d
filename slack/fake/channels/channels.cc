#include "slack/fake/channels/channels.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "slack/fake/core/wire.h"
#include "slack/outbound/block_limits.h"
#include "slack/text/json_reader.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::size_t kPageMax = 999;
constexpr std::size_t kPageUsual = 100;
constexpr std::string_view kCursor = "before:";

bool is_channel(std::string_view id) { return id.size() > 1 && (id[0] == 'C' || id[0] == 'G'); }

bool is_true(const json& arguments, std::string_view name) {
  const std::string value = slack::string_at(arguments, name);
  return value == "true" || value == "1";
}

// What Slack would not show, in its words.
std::optional<json> refused(const json& message) {
  const json* blocks = slack::member(message, "blocks");
  const bool no_blocks = blocks == nullptr || blocks->empty();
  if (slack::string_at(message, "text").empty() && no_blocks) return refusal("no_text");
  if (const auto fits = slack::check_parsed_message(message); !fits) {
    const std::string& why = fits.error().message;
    if (why.find("fallback") != std::string::npos) return refusal("msg_too_long");
    if (why.find("together") != std::string::npos) return refusal("msg_blocks_too_long");
    return refusal("invalid_blocks", why);
  }
  const json* metadata = slack::member(message, "metadata");
  if (metadata == nullptr || metadata->empty()) return std::nullopt;
  const json* payload = slack::member(*metadata, "event_payload");
  if (slack::string_at(*metadata, "event_type").empty() || !payload || !payload->is_object()) {
    return refusal("invalid_metadata_format");
  }
  return std::nullopt;
}

// Takes over what is there; an empty array or object takes away what was.
void write(ChannelMessage& message, const json& arguments) {
  if (arguments.contains("text")) message.text = slack::string_at(arguments, "text");
  const auto take = [&](const char* name, std::string& into) {
    const json* value = slack::member(arguments, name);
    if (value != nullptr) into = value->empty() ? "" : value->dump();
  };
  take("blocks", message.blocks);
  take("metadata", message.metadata);
}

json to_json(const ChannelMessage& message, const std::string& channel, bool with_metadata) {
  json out{{"type", "message"}, {"user", message.user}, {"text", message.text}, {"ts", message.ts}};
  if (message.user == kBotUserId) out["bot_id"] = kBotId;
  if (!message.blocks.empty()) out["blocks"] = json::parse(message.blocks);
  if (with_metadata && !message.metadata.empty()) out["metadata"] = json::parse(message.metadata);
  if (message.pinned) out["pinned_to"] = {channel};
  if (message.edits > 0) out["edited"] = {{"user", message.user}, {"ts", message.ts}};
  return out;
}

}  // namespace

json Channels::call(crdt::WallTime now, const std::string& method, json arguments) {
  std::string channel = slack::string_at(arguments, "channel");
  if (method == "chat.postMessage" && users_.find(channel) != nullptr) {
    arguments["channel"] = channel = direct_channel(channel);
  }
  const bool direct = channel.starts_with('D') && users_.find(channel.substr(1)) != nullptr;
  if (!direct && !is_channel(channel)) return refusal("channel_not_found");
  if (closed_.contains(channel)) return refusal("not_in_channel");
  if (method == "chat.postMessage") return post(now, arguments, false);
  if (method == "chat.postEphemeral") return post(now, arguments, true);
  if (method == "chat.update") return update(arguments);
  if (method == "chat.delete") return erase(arguments);
  if (method == "pins.add") return pin(arguments, true);
  if (method == "pins.remove") return pin(arguments, false);
  if (method == "conversations.history") return history(arguments);
  return refusal("unknown_method");
}

json Channels::post(crdt::WallTime now, const json& arguments, bool ephemeral) {
  if (auto no = refused(arguments)) return *std::move(no);
  const std::string channel = slack::string_at(arguments, "channel");
  ChannelMessage message;
  if (ephemeral) {
    message.seen_by = slack::string_at(arguments, "user");
    if (message.seen_by.empty()) return refusal("user_not_in_channel");
  }
  message.ts = next_ts(now);
  message.user = kBotUserId;
  write(message, arguments);
  json answer{{"ok", true}, {"channel", channel}};
  if (ephemeral) {
    answer["message_ts"] = message.ts;
  } else {
    answer["ts"] = message.ts;
    answer["message"] = to_json(message, channel, true);
    posted_.push_back({now, channel, message.ts, message.metadata});
  }
  channels_[channel].push_back(std::move(message));
  return answer;
}

json Channels::update(const json& arguments) {
  ChannelMessage* message = find(arguments, "ts");
  if (message == nullptr) return refusal("message_not_found");
  if (message->user != kBotUserId) return refusal("cant_update_message");
  if (auto no = refused(arguments)) return *std::move(no);
  write(*message, arguments);
  ++message->edits;
  return {{"ok", true},
          {"channel", slack::string_at(arguments, "channel")},
          {"ts", message->ts},
          {"text", message->text}};
}

json Channels::erase(const json& arguments) {
  const ChannelMessage* message = find(arguments, "ts");
  if (message == nullptr) return refusal("message_not_found");
  if (message->user != kBotUserId) return refusal("cant_delete_message");
  const std::string channel = slack::string_at(arguments, "channel");
  const std::string ts = message->ts;
  std::erase_if(channels_[channel], [&](const ChannelMessage& one) { return one.ts == ts; });
  return {{"ok", true}, {"channel", channel}, {"ts", ts}};
}

json Channels::pin(const json& arguments, bool pinned) {
  ChannelMessage* message = find(arguments, "timestamp");
  if (message == nullptr) return refusal("message_not_found");
  if (message->pinned == pinned) return refusal(pinned ? "already_pinned" : "no_pin");
  message->pinned = pinned;
  return {{"ok", true}};
}

// Newest first, as many as fit a page.
json Channels::history(const json& arguments) const {
  const std::string channel = slack::string_at(arguments, "channel");
  const std::string limit = slack::string_at(arguments, "limit");
  std::size_t most = kPageUsual;
  std::from_chars(limit.data(), limit.data() + limit.size(), most);
  most = std::clamp<std::size_t>(most, 1, kPageMax);
  const bool inclusive = is_true(arguments, "inclusive");
  const std::string oldest = slack::string_at(arguments, "oldest");
  const std::string latest = slack::string_at(arguments, "latest");
  std::string before = slack::string_at(arguments, "cursor");
  if (!before.empty() && !before.starts_with(kCursor)) return refusal("invalid_cursor");
  if (!before.empty()) before.erase(0, kCursor.size());
  const bool with_metadata = is_true(arguments, "include_all_metadata");

  json page = json::array();
  std::string last;
  bool more = false;
  const std::vector<ChannelMessage>& all = messages(channel);
  for (auto message = all.rbegin(); message != all.rend(); ++message) {
    const std::string& ts = message->ts;  // All are of one length: they compare as numbers do.
    if (!message->seen_by.empty() || (!before.empty() && ts >= before)) continue;
    if (!latest.empty() && (inclusive ? ts > latest : ts >= latest)) continue;
    if (!oldest.empty() && (inclusive ? ts < oldest : ts <= oldest)) continue;
    more = page.size() == most;
    if (more) break;
    page.push_back(to_json(*message, channel, with_metadata));
    last = ts;
  }
  json answer{{"ok", true}, {"messages", std::move(page)}, {"has_more", more}};
  if (more) answer["response_metadata"] = {{"next_cursor", std::string(kCursor) + last}};
  return answer;
}

void Channels::say(crdt::WallTime now, const std::string& channel, std::string user,
                   std::string text) {
  ChannelMessage message;
  message.ts = next_ts(now);
  message.user = std::move(user);
  message.text = std::move(text);
  channels_[channel].push_back(std::move(message));
}

const std::vector<ChannelMessage>& Channels::messages(std::string_view channel) const {
  static const std::vector<ChannelMessage> kNone;
  const auto found = channels_.find(channel);
  return found == channels_.end() ? kNone : found->second;
}

std::vector<std::string> Channels::ids() const {
  std::vector<std::string> names;
  for (const auto& [name, messages] : channels_) names.push_back(name);
  return names;
}

ChannelMessage* Channels::find(const json& arguments, std::string_view field) {
  const std::string ts = slack::string_at(arguments, field);
  for (ChannelMessage& message : channels_[slack::string_at(arguments, "channel")]) {
    if (message.ts == ts && message.seen_by.empty()) return &message;
  }
  return nullptr;
}

std::string Channels::next_ts(crdt::WallTime now) {
  last_ts_us_ = std::max<std::int64_t>(last_ts_us_ + 1, now.time_since_epoch().count());
  return ts_text(crdt::WallTime(std::chrono::microseconds(last_ts_us_)));
}

}  // namespace slack::fake
