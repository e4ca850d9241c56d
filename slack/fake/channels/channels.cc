#include "slack/fake/channels/channels.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/fake/channels/message_pages.h"
#include "slack/fake/core/wire.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack::fake {

using nlohmann::json;

json message_refusal(const json& message) {
  if (string_at(message, "text").empty() && json_at(message, "blocks").empty()) {
    return refusal("no_text");
  }
  if (const auto fits = check_parsed_message(message); !fits) {
    const std::string& why = fits.error().message;
    if (why.contains("fallback")) return refusal("msg_too_long");
    if (why.contains("together")) return refusal("msg_blocks_too_long");
    return refusal("invalid_blocks", why);
  }
  const json& metadata = json_at(message, "metadata");
  if (metadata.empty()) return nullptr;
  if (string_at(metadata, "event_type").empty() ||
      !json_at(metadata, "event_payload").is_object()) {
    return refusal("invalid_metadata_format");
  }
  return nullptr;
}

void write_message(ChannelMessage& message, const json& arguments) {
  if (arguments.contains("text")) message.text = string_at(arguments, "text");
  const auto take = [&](const char* name, std::string& into) {
    const json* value = member(arguments, name);
    if (value != nullptr) into = value->empty() ? "" : value->dump();
  };
  take("blocks", message.blocks);
  take("metadata", message.metadata);
}

json Channels::call(crdt::WallTime now, const std::string& method, json arguments) {
  std::string channel = string_at(arguments, "channel");
  const bool posts = method == "chat.postMessage";
  if (posts && directory_.find(channel) == nullptr) channel = Directory::direct_channel(channel);
  const bool reads = method.starts_with("conversations.") || method == "reactions.get";
  if (const auto error = directory_.access_error(channel, !reads); !error.empty()) {
    return refusal(error == "is_archived" && method == "chat.update" ? "is_inactive" : error);
  }
  if (posts || method == "chat.postEphemeral") return post(now, channel, arguments, !posts);
  if (method == "conversations.history") return history_page(*this, channel, arguments);
  if (method == "conversations.replies") return replies_page(*this, channel, arguments);
  return change(now, method, channel, arguments);
}

json Channels::post(crdt::WallTime now, const std::string& channel, const json& arguments,
                    bool ephemeral) {
  if (json refused = message_refusal(arguments); !refused.is_null()) return refused;
  ChannelMessage draft;
  if (ephemeral) {
    draft.seen_by = string_at(arguments, "user");
    if (draft.seen_by.empty() || !directory_.at(channel).contains(draft.seen_by)) {
      return refusal("user_not_in_channel");
    }
  }
  draft.user = kBotUserId;
  draft.thread_ts = string_at(arguments, "thread_ts");
  write_message(draft, arguments);
  const ChannelMessage& message = append(now, channel, std::move(draft));
  payloads_.add("message", ephemeral ? "chat.postEphemeral" : "chat.postMessage", arguments);
  if (ephemeral) return {{"ok", true}, {"channel", channel}, {"message_ts", message.ts}};
  if (setup_.own_events) report_message(now, channel, describe(channel, message));
  posted_.push_back({now, channel, message.ts, message.metadata});
  return {{"ok", true},
          {"channel", channel},
          {"ts", message.ts},
          {"message", describe(channel, message)}};
}

// Answers the methods that name one message.
json Channels::change(crdt::WallTime now, const std::string& method, const std::string& channel,
                      const json& arguments) {
  const std::string ts = string_at(arguments, method.starts_with("chat.") ? "ts" : "timestamp");
  ChannelMessage* message = find(channel, ts);
  if (message == nullptr || !message->seen_by.empty()) return refusal("message_not_found");
  json answer{{"ok", true}, {"channel", channel}};
  if (method == "reactions.get") {
    answer["type"] = "message";
    answer["message"] = with_permalink(channel, *message);
    return answer;
  }
  if (method.starts_with("reactions.")) {
    const std::string name = string_at(arguments, "name");
    if (name.empty()) return refusal("invalid_name");
    std::set<std::string>& users = message->reactions[name];
    const bool adds = method == "reactions.add";
    const bool changed = adds ? users.insert(kBotUserId).second : users.erase(kBotUserId) > 0;
    if (users.empty()) message->reactions.erase(name);
    if (changed && setup_.own_events)
      report_reaction(now, channel, *message, kBotUserId, name, adds);
    return changed ? json{{"ok", true}} : refusal(adds ? "already_reacted" : "no_reaction");
  }
  if (method.starts_with("pins.")) {
    const bool pinned = method == "pins.add";
    if (message->pinned == pinned) return refusal(pinned ? "already_pinned" : "no_pin");
    message->pinned = pinned;
    if (setup_.own_events) report_pin(now, channel, *message, kBotUserId);
    return {{"ok", true}};
  }
  const bool deletes = method == "chat.delete";
  if (message->user != kBotUserId) {
    return refusal(deletes ? "cant_delete_message" : "cant_update_message");
  }
  answer["ts"] = ts;
  if (deletes) {
    remove(channel, ts);
    return answer;
  }
  if (json refused = message_refusal(arguments); !refused.is_null()) return refused;
  payloads_.add("message", method, arguments);
  write_message(*message, arguments);
  mark_edited(now, *message);
  answer["text"] = message->text;
  return answer;
}

ChannelMessage& Channels::append(crdt::WallTime now, const std::string& channel,
                                 ChannelMessage message) {
  if (!message.thread_ts.empty()) {
    const ChannelMessage* parent = find(channel, message.thread_ts);
    if (parent == nullptr) message.thread_ts.clear();
    if (parent != nullptr && !parent->thread_ts.empty()) message.thread_ts = parent->thread_ts;
  }
  message.ts = next_ts(now);
  return channels_[channel].emplace_back(std::move(message));
}

ChannelMessage* Channels::find(std::string_view channel, std::string_view ts) {
  const auto found = channels_.find(channel);
  if (found == channels_.end()) return nullptr;
  const auto message = std::ranges::find(found->second, ts, &ChannelMessage::ts);
  return message == found->second.end() ? nullptr : &*message;
}

void Channels::mark_edited(crdt::WallTime now, ChannelMessage& message) {
  ++message.edits;
  message.edited_ts = next_ts(now);
}

void Channels::remove(const std::string& channel, std::string_view ts) {
  std::vector<ChannelMessage>& all = channels_[channel];
  const auto message = std::ranges::find(all, ts, &ChannelMessage::ts);
  if (message != all.end()) all.erase(message);
}

void Channels::move_all(const std::string& channel, const std::string& new_channel) {
  auto entry = channels_.extract(channel);
  if (!entry.empty()) channels_[new_channel] = std::move(entry.mapped());
}

void Channels::report_pin(crdt::WallTime now, const std::string& channel,
                          const ChannelMessage& message, const std::string& user) {
  const auto pins = std::ranges::count_if(messages(channel), &ChannelMessage::pinned);
  const json item{{"type", "message"},
                  {"created", unix_seconds(now)},
                  {"created_by", user},
                  {"channel", channel},
                  {"message", with_permalink(channel, message)}};
  json event{{"type", message.pinned ? "pin_added" : "pin_removed"},
             {"user", user},
             {"channel_id", channel},
             {"item", item},
             {"item_user", message.user},
             {"pin_count", pins}};
  event["pinned_info"] = {
      {"channel", channel}, {"pinned_by", user}, {"pinned_ts", unix_seconds(now)}};
  if (!message.pinned) event["has_pins"] = pins > 0;
  events_.push(now, std::move(event));
}

void Channels::report_message(crdt::WallTime now, const std::string& channel, json event) {
  if (!directory_.at(channel).contains(kBotUserId)) return;
  event["type"] = "message";
  event["channel"] = channel;
  event["channel_type"] = directory_.at(channel).type();
  event["event_ts"] = string_at(event, "ts");
  events_.push(now, std::move(event));
}

void Channels::report_reaction(crdt::WallTime now, const std::string& channel,
                               const ChannelMessage& message, const std::string& user,
                               const std::string& emoji, bool present) {
  events_.push(now, {{"type", present ? "reaction_added" : "reaction_removed"},
                     {"user", user},
                     {"reaction", emoji},
                     {"item_user", message.user},
                     {"item", {{"type", "message"}, {"channel", channel}, {"ts", message.ts}}}});
}

const std::vector<ChannelMessage>& Channels::messages(std::string_view channel) const {
  static const std::vector<ChannelMessage> kNone;
  const auto found = channels_.find(channel);
  return found == channels_.end() ? kNone : found->second;
}

std::vector<ChannelMessage> Channels::ephemeral_messages(std::string_view user) const {
  std::vector<ChannelMessage> seen;
  for (const auto& [channel, all] : channels_) {
    for (const ChannelMessage& message : all) {
      if (message.seen_by == user) seen.push_back(message);
    }
  }
  std::ranges::sort(seen, {}, &ChannelMessage::ts);
  return seen;
}

std::vector<std::string> Channels::ids() const {
  std::vector<std::string> names;
  for (const auto& [name, messages] : channels_) names.push_back(name);
  return names;
}

std::string Channels::next_ts(crdt::WallTime now) {
  last_ts_us_ = std::max<std::int64_t>(last_ts_us_ + 1, now.time_since_epoch().count());
  return ts_text(crdt::WallTime(std::chrono::microseconds(last_ts_us_)));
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
