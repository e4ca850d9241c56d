#include "slack/fake/channels/people.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"

namespace slack::fake {

using nlohmann::json;

ChannelMessage& People::message_at(const std::string& channel, const std::string& ts) {
  ChannelMessage* message = channels_.find(channel, ts);
  CHECK(message != nullptr && message->seen_by.empty());
  return *message;
}

bool People::bot_is_in(const std::string& channel) {
  return directory_.at(channel).contains(kBotUserId);
}

void People::report_change(crdt::WallTime now, const std::string& channel,
                           const ChannelMessage& message, const json& previous) {
  channels_.report_message(now, channel,
                           {{"subtype", "message_changed"},
                            {"hidden", true},
                            {"ts", channels_.next_ts(now)},
                            {"message", channels_.describe(channel, message)},
                            {"previous_message", previous}});
}

void People::report_mention(crdt::WallTime now, const std::string& channel,
                            const ChannelMessage& message) {
  const std::string start = std::string("<@") + kBotUserId;
  const bool mentions = message.text.contains(start + '>') || message.text.contains(start + '|');
  if (!mentions || !bot_is_in(channel) || directory_.at(channel).is_direct()) return;
  json event = channels_.describe(channel, message);
  event["type"] = "app_mention";
  event["channel"] = channel;
  event["event_ts"] = message.ts;
  events_.push(now, std::move(event));
}

std::string People::say(crdt::WallTime now, const std::string& channel, const std::string& user,
                        const std::string& text, const std::string& thread_ts) {
  const ChannelMessage& message =
      channels_.append(now, channel, {.user = user, .text = text, .thread_ts = thread_ts});
  json event = channels_.describe(channel, message);
  if (!message.thread_ts.empty())
    event["parent_user_id"] = message_at(channel, message.thread_ts).user;
  channels_.report_message(now, channel, std::move(event));
  report_mention(now, channel, message);
  return message.ts;
}

std::string People::post(crdt::WallTime now, const std::string& channel, ChannelMessage message) {
  const ChannelMessage& posted = channels_.append(now, channel, std::move(message));
  channels_.report_message(now, channel, channels_.describe(channel, posted));
  report_mention(now, channel, posted);
  return posted.ts;
}

void People::edit(crdt::WallTime now, const std::string& channel, const std::string& ts,
                  const std::string& text) {
  ChannelMessage& message = message_at(channel, ts);
  const json previous = channels_.describe(channel, message);
  message.text = text;
  channels_.mark_edited(now, message);
  report_change(now, channel, message, previous);
  report_mention(now, channel, message);
}

void People::erase(crdt::WallTime now, const std::string& channel, const std::string& ts) {
  ChannelMessage& message = message_at(channel, ts);
  const json previous = channels_.describe(channel, message);
  if (previous.contains("reply_count")) {
    message = {
        .ts = ts, .user = "USLACKBOT", .text = "This message was deleted.", .subtype = "tombstone"};
    return report_change(now, channel, message, previous);
  }
  channels_.report_message(now, channel,
                           {{"subtype", "message_deleted"},
                            {"hidden", true},
                            {"ts", channels_.next_ts(now)},
                            {"deleted_ts", ts},
                            {"previous_message", previous}});
  channels_.remove(channel, ts);
}

void People::set_pinned(crdt::WallTime now, const std::string& channel, const std::string& user,
                        const std::string& ts, bool pinned) {
  ChannelMessage& message = message_at(channel, ts);
  if (std::exchange(message.pinned, pinned) == pinned) return;
  if (bot_is_in(channel)) channels_.report_pin(now, channel, message, user);
}

void People::pin(crdt::WallTime now, const std::string& channel, const std::string& user,
                 const std::string& ts) {
  set_pinned(now, channel, user, ts, true);
}

void People::unpin(crdt::WallTime now, const std::string& channel, const std::string& user,
                   const std::string& ts) {
  set_pinned(now, channel, user, ts, false);
}

void People::set_reaction(crdt::WallTime now, const std::string& channel, const std::string& user,
                          const std::string& ts, const std::string& emoji, bool present) {
  ChannelMessage& message = message_at(channel, ts);
  std::set<std::string>& users = message.reactions[emoji];
  const bool changed = present ? users.insert(user).second : users.erase(user) > 0;
  if (users.empty()) message.reactions.erase(emoji);
  if (changed && bot_is_in(channel))
    channels_.report_reaction(now, channel, message, user, emoji, present);
}

void People::react(crdt::WallTime now, const std::string& channel, const std::string& user,
                   const std::string& ts, const std::string& emoji) {
  set_reaction(now, channel, user, ts, emoji, true);
}

void People::unreact(crdt::WallTime now, const std::string& channel, const std::string& user,
                     const std::string& ts, const std::string& emoji) {
  set_reaction(now, channel, user, ts, emoji, false);
}

void People::invite_bot(crdt::WallTime now, const std::string& channel, const std::string& user) {
  if (!directory_.at(channel).members.insert(kBotUserId).second) return;
  // The type follows the id, so it is "C" for most private channels too.
  json event{{"type", "member_joined_channel"},      {"user", kBotUserId},  {"channel", channel},
             {"channel_type", channel.substr(0, 1)}, {"team", setup_.team}, {"inviter", user}};
  if (!setup_.enterprise.empty()) event["enterprise"] = setup_.enterprise;
  events_.push(now, std::move(event));
}

void People::set_member(crdt::WallTime now, const std::string& channel, const std::string& user,
                        bool is_member) {
  std::set<std::string>& members = directory_.at(channel).members;
  const bool changed = is_member ? members.insert(user).second : members.erase(user) > 0;
  if (changed && bot_is_in(channel)) report_member(now, channel, user, is_member);
}

void People::report_member(crdt::WallTime now, const std::string& channel, const std::string& user,
                           bool is_member) {
  events_.push(now, {{"type", is_member ? "member_joined_channel" : "member_left_channel"},
                     {"user", user},
                     {"channel", channel},
                     {"channel_type", channel.substr(0, 1)},
                     {"team", setup_.team}});
}

void People::set_archived(crdt::WallTime now, const std::string& channel, const std::string& user,
                          bool archived) {
  directory_.at(channel).archived = archived;
  const std::string type =
      std::string(directory_.at(channel).type()) + (archived ? "_archive" : "_unarchive");
  channels_.append(now, channel,
                   {.user = user,
                    .text = archived ? "archived the channel" : "un-archived the channel",
                    .subtype = type});
  if (bot_is_in(channel)) events_.push(now, {{"type", type}, {"channel", channel}, {"user", user}});
}

void People::delete_channel(crdt::WallTime now, const std::string& channel) {
  events_.push(now,
               {{"type", directory_.at(channel).is_private ? "group_deleted" : "channel_deleted"},
                {"channel", channel}});
  directory_.erase(channel);
}

void People::convert_to_private(crdt::WallTime now, const std::string& channel,
                                const std::string& user) {
  directory_.at(channel).is_private = true;
  const ChannelMessage notice{
      .user = user,
      .text = "made this channel *private*. Now, it can only be viewed or joined by invitation.",
      .subtype = "channel_convert_to_private"};
  channels_.report_message(now, channel,
                           channels_.describe(channel, channels_.append(now, channel, notice)));
}

void People::change_channel_id(crdt::WallTime now, const std::string& channel,
                               const std::string& new_id) {
  if (bot_is_in(channel)) {
    events_.push(
        now,
        {{"type", "channel_id_changed"}, {"old_channel_id", channel}, {"new_channel_id", new_id}});
  }
  channels_.move_all(channel, new_id);
  directory_.change_id(channel, new_id);
}

void People::open_home(crdt::WallTime now, const std::string& user, const std::string& tab) {
  events_.push(now, {{"type", "app_home_opened"},
                     {"user", user},
                     {"channel", Directory::direct_channel(user)},
                     {"tab", tab}});
}

}  // namespace slack::fake
