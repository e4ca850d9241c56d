// What users do in channels. Each action queues the events that Slack sends for it. Slack sends no
// events for a channel that the bot is not in.
//
// Every action REQUIRES that its channel and its message exist. Text is in Slack's markup.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/fake/channels/channels.h"

namespace slack::fake {

class People {
 public:
  People(const SlackSetup& setup, Directory& directory, Channels& channels, EventQueue& events)
      : setup_(setup), directory_(directory), channels_(channels), events_(events) {}

  // Queues `message`, and also app_mention if the text mentions the bot outside a DM. Returns the
  // message's ts.
  std::string say(crdt::WallTime now, const std::string& channel, const std::string& user,
                  const std::string& text, const std::string& thread_ts = {});
  // Posts a message with blocks or attachments, as another app or a user who forwards one does.
  // Queues the same events as say(), and returns the ts.
  std::string post(crdt::WallTime now, const std::string& channel, ChannelMessage message);
  // Queues message_changed, and also app_mention under the same condition as say().
  void edit(crdt::WallTime now, const std::string& channel, const std::string& ts,
            const std::string& text);
  // Queues message_deleted. A message with replies becomes a tombstone, by message_changed.
  void erase(crdt::WallTime now, const std::string& channel, const std::string& ts);

  // These four do nothing if the message is already in that state. `emoji` has no colons.
  void pin(crdt::WallTime now, const std::string& channel, const std::string& user,
           const std::string& ts);
  void unpin(crdt::WallTime now, const std::string& channel, const std::string& user,
             const std::string& ts);
  void react(crdt::WallTime now, const std::string& channel, const std::string& user,
             const std::string& ts, const std::string& emoji);
  void unreact(crdt::WallTime now, const std::string& channel, const std::string& user,
               const std::string& ts, const std::string& emoji);

  // Queues member_joined_channel, unless the bot is already a member.
  void invite_bot(crdt::WallTime now, const std::string& channel, const std::string& user);
  // Queues member_joined_channel or member_left_channel, unless nothing changes.
  void set_member(crdt::WallTime now, const std::string& channel, const std::string& user,
                  bool is_member);
  // Only queues the event.
  void report_member(crdt::WallTime now, const std::string& channel, const std::string& user,
                     bool is_member);
  // Adds Slack's note to the channel, and queues channel_archive or channel_unarchive. For a
  // private channel, both begin with "group".
  void set_archived(crdt::WallTime now, const std::string& channel, const std::string& user,
                    bool archived);
  // Queues channel_deleted, or group_deleted for a private channel.
  void delete_channel(crdt::WallTime now, const std::string& channel);
  // Queues a message of subtype channel_convert_to_private. The members stay.
  void convert_to_private(crdt::WallTime now, const std::string& channel, const std::string& user);
  // Queues channel_id_changed. Members and messages move to the new id.
  void change_channel_id(crdt::WallTime now, const std::string& channel, const std::string& new_id);

  // Queues app_home_opened. `tab` is "home" or "messages".
  void open_home(crdt::WallTime now, const std::string& user, const std::string& tab = "home");

 private:
  [[nodiscard]] ChannelMessage& message_at(const std::string& channel, const std::string& ts);
  [[nodiscard]] bool bot_is_in(const std::string& channel);
  void set_pinned(crdt::WallTime now, const std::string& channel, const std::string& user,
                  const std::string& ts, bool pinned);
  void set_reaction(crdt::WallTime now, const std::string& channel, const std::string& user,
                    const std::string& ts, const std::string& emoji, bool present);
  void report_change(crdt::WallTime now, const std::string& channel, const ChannelMessage& message,
                     const nlohmann::json& previous);
  void report_mention(crdt::WallTime now, const std::string& channel,
                      const ChannelMessage& message);

  const SlackSetup& setup_;
  Directory& directory_;
  Channels& channels_;
  EventQueue& events_;
};

}  // namespace slack::fake
