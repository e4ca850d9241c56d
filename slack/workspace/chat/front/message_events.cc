#include "slack/workspace/chat/front/message_events.h"

#include <set>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/workspace/chat/front/channel_events.h"
#include "slack/workspace/chat/front/mentions.h"
#include "slack/workspace/chat/notify/message_fetcher.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/inbound/slash_command.h"
#include "slack/workspace/view/message_content.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

std::string channel_in(const nlohmann::json& event) {
  for (const char* name : {"channel", "channel_id", "old_channel_id"}) {
    if (std::string id = string_at(event, name); !id.empty()) return id;
  }
  return string_at(child(event, "item"), "channel");
}

bool is_direct_message(const nlohmann::json& event) {
  const std::string subtype = string_at(event, "subtype");
  return string_at(event, "channel_type") == "im" && (subtype.empty() || subtype == "file_share");
}

// In the Messages tab, Slack reports an edit only as a change. Returns it in the form of a mention.
std::optional<ChannelEvent> edited_direct_message(const ChannelEvent& event) {
  const nlohmann::json& message = child(event.body, "message");
  const std::string text = string_at(message, "text");
  if (event.type != "message_changed" || string_at(event.body, "channel_type") != "im" ||
      !message.contains("edited") || !is_slack_id(string_at(message, "user")) ||
      text == string_at(child(event.body, "previous_message"), "text")) {
    return std::nullopt;
  }
  ChannelEvent edited = event;
  edited.body = message;
  edited.sender.user_id = string_at(message, "user");
  edited.sender.text = text;
  edited.direct = true;
  return edited;
}

Outcome silently(Outcome outcome) {
  outcome.reply.reset();
  return outcome;
}

Outcome unpin_message(Session& session, const std::string& ts) {
  if (!is_tracked(session.document(), ts)) return {};
  return silently(session.change(
      "unpin", [&](Draft& draft) { draft.set({FieldKind::kPinned, {}, ts}, std::string(kOff)); }));
}

Outcome on_pin(Session& session, const ChannelEvent& event) {
  const nlohmann::json& item = child(child(event.body, "item"), "message");
  const UserMessage message = read_message(item);
  const bool own = session.sender().user_id == event.bot_user_id ||
                   (!event.app_id.empty() && string_at(item, "app_id") == event.app_id);
  if (own || !is_ts(message.ts)) return {};
  if (event.type == "pin_removed") return unpin_message(session, message.ts);
  return silently(pin_message(session, message, true));
}

Outcome on_reaction(Session& session, const ChannelEvent& event) {
  const Reactions& reactions = session.situation().settings.reactions;
  const SlashCommand& sender = session.sender();
  const std::string ts = message_ts_in(event);
  std::string emoji = string_at(event.body, "reaction");
  emoji = emoji.substr(0, emoji.find("::"));  // Drops the skin tone.
  if (!is_ts(ts) || emoji.empty() || sender.user_id == event.bot_user_id) return {};
  const bool added = event.type == "reaction_added";
  if (emoji == reactions.timeline) {
    if (session.services().shared.calls_slack) {
      set_reaction(session.context(), {sender.installation(), sender.channel_id}, ts,
                   kOnTimelineEmoji, added);
    }
    return added ? silently(pin_message(session, {ts}, false)) : unpin_message(session, ts);
  }
  const std::string task = message_task_id(sender.channel_id, ts);
  const bool is_task = find_task(session.document(), task).has_value();
  if (added && !is_task && emoji == reactions.add_task) {
    crdt::Edit edit = session.edit();
    edit.write(task_request_path(ts), "");
    return {.edit = std::move(edit)};
  }
  const bool done = emoji == reactions.done;
  if (!added || !is_task || (!done && emoji != reactions.take)) return {};
  const SetField set =
      done ? SetField{{FieldKind::kStatus, task}, std::string(kDone)}
           : SetField{{FieldKind::kAssignee, task, sender.user_id}, std::string(kOn)};
  Outcome outcome =
      session.change(done ? "done" : "take", [&](Draft& draft) { apply_field(draft, set); });
  outcome.reply_to = {sender.installation(), sender.channel_id, sender.user_id};
  return outcome;
}

// A message that has replies leaves a tombstone when it is deleted.
Outcome on_message_change(Session& session, const ChannelEvent& event) {
  const nlohmann::json& item = child(event.body, "message");
  const UserMessage message = read_message(item);
  const bool deleted = event.type == "message_deleted" || string_at(item, "subtype") == "tombstone";
  const std::string ts = message_ts_in(event);
  MessageContent content = deleted ? MessageContent{.deleted = true} : content_of(message);
  content.edited = time_of_ts(string_at(child(item, "edited"), "ts"));
  if (!is_ts(ts) || !is_tracked(session.document(), ts)) return {};
  return silently(session.change("message", [&](Draft& draft) {
    if (!store_content(draft.edit(), ts, content)) return;
    draft.record(
        {.type = deleted ? EventType::kMessageDeleted : EventType::kMessageEdited, .subject = ts});
  }));
}

}  // namespace

std::optional<ChannelEvent> read_channel_event(const EventCallback& callback) {
  static const std::set<std::string_view> kSubtypes = {"message_changed", "message_deleted",
                                                       "channel_convert_to_private",
                                                       "channel_convert_to_public"};
  bool is_message = callback.event_type == "message";
  // Most events are ordinary messages, which are not worth parsing again.
  const auto mentions = [&](const char* text) { return callback.event_json.contains(text); };
  if (is_message && !mentions(R"("subtype")") && !mentions(R"("channel_type":"im")"))
    return std::nullopt;
  ChannelEvent event{callback.event_type,
                     parse_json(callback.event_json).value_or(nullptr),
                     {},
                     callback.bot_user_id,
                     callback.api_app_id};
  event.direct = is_direct_message(event.body);
  if (is_message && event.direct) {
    if (event.body.contains("bot_id")) return std::nullopt;
    event.type = "app_mention";
    is_message = false;
  }
  if (is_message) event.type = string_at(event.body, "subtype");
  if (is_message && !kSubtypes.contains(event.type)) return std::nullopt;
  SlashCommand& sender = event.sender;
  // With an organization-wide installation, the team can be an outsider's in a shared channel.
  if (!callback.is_enterprise_install) sender.team_id = callback.team_id;
  sender.enterprise_id = callback.enterprise_id;
  sender.is_enterprise_install = callback.is_enterprise_install;
  sender.channel_id = channel_in(event.body);
  sender.user_id = string_at(event.body, "user");
  sender.command = kCommandName;
  sender.signed_at = std::min(callback.event_time, callback.signed_at);
  sender.id = callback.id;
  if (event.type == "app_mention") sender.text = string_at(event.body, "text");
  const bool anonymous = is_message || event.type == "channel_id_changed" ||
                         event.type.ends_with("archive") || event.type.ends_with("_deleted");
  if (anonymous) sender.user_id.clear();
  if (event.type == "app_home_opened") {
    if (string_at(event.body, "tab") != "home") return std::nullopt;
    sender.channel_id.clear();
    if (callback.team_id.starts_with('T')) sender.team_id = callback.team_id;
  } else if (!is_slack_id(sender.channel_id)) {
    return std::nullopt;
  }
  const bool by_workflow = event.type == "app_mention" && is_from_workflow(event.body);
  if (by_workflow) sender.user_id = kWorkflowActor;
  if (!is_slack_id(sender.installation()) ||
      (!anonymous && !by_workflow && !is_slack_id(sender.user_id))) {
    return std::nullopt;
  }
  return event;
}

std::string message_ts_in(const ChannelEvent& event) {
  const nlohmann::json& item = child(event.body, "item");
  for (const nlohmann::json* owner :
       {&child(item, "message"), &item, &child(event.body, "message")}) {
    if (std::string ts = string_at(*owner, "ts"); !ts.empty()) return ts;
  }
  return string_at(event.body, "deleted_ts");
}

Outcome handle_event(Session& session, const ChannelEvent& event) {
  if (event.type == "app_mention") return handle_mention(session, event);
  if (event.type == "app_home_opened") {
    session.services().home.publish(session.sender().tenant(), session.sender().user_id);
    return {};
  }
  if (const auto edited = edited_direct_message(event);
      edited && !is_tracked(session.document(), message_ts_in(event)))
    return handle_mention(session, *edited);
  // Only a command makes a channel an incident.
  if (session.document().empty()) return {};
  if (event.type.starts_with("pin_")) return on_pin(session, event);
  if (event.type.starts_with("reaction_")) return on_reaction(session, event);
  if (event.type.starts_with("message_")) return on_message_change(session, event);
  return handle_channel_change(session, event);
}

Outcome pin_message(Session& session, const UserMessage& message, bool has_text) {
  return session.change("pin", [&](Draft& draft) {
    if (draft.set({FieldKind::kPinned, {}, message.ts}, std::string(kOn)) && has_text) {
      store_content(draft.edit(), message.ts, content_of(message));
    }
  });
}

}  // namespace slack::chat
