#include "slack/workspace/chat/front/channel_events.h"

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/chat/board/board.h"
#include "slack/workspace/chat/notify/channel_facts.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

void welcome(Session& session) {
  const Incident incident = read_incident(session.document(), session.situation().id);
  const bool knows = incident.declared_by == session.sender().user_id;
  if (!incident.open() || knows || !session.services().shared.calls_slack) return;
  ReplyBuilder out;
  out.line("This channel has an open incident.\n" +
           incident_headline(incident, session.situation().settings));
  out.line(incident_facts(incident));
  out.line(update_line(incident));
  out.offer({offer_command("Show tasks", "list"), offer_command("Show the timeline", "timeline"),
             offer_command("Help", "help")});
  session.late_message()(to_message(out.finish()));
}

bool is_own_joining(const ChannelEvent& event) {
  return event.type == "member_joined_channel" && event.sender.user_id == event.bot_user_id;
}

bool record_archiving(FeatureContext& context, const ChannelId& id, const ChannelEvent& event,
                      bool archived) {
  if (id.is_placeholder() && event.type.ends_with("_unarchive") &&
      !context.update(id.notice_key(), event.sender.signed_at,
                      [](crdt::Edit& edit) { set_presence(edit, kLeftAlonePath, true); })) {
    return false;
  }
  return context.update(id.incident_key(), event.sender.signed_at, [&](crdt::Edit& edit) {
    if (event.type.ends_with("_deleted")) edit.write(kDeletedPath, "");
    if (archived && edit.document().at(kArchivedPath).empty()) set_seen_flags(edit);
    set_presence(edit, kArchivedPath, archived);
  });
}

bool record_privacy(FeatureContext& context, const ChannelId& id, bool is_private) {
  return context.update(id.notice_key(), context.slack_time(), [&](crdt::Edit& edit) {
    is_private ? edit.write(kPrivatePath, "") : edit.remove(kPrivatePath);
    is_private ? edit.remove(kPublicPath) : edit.write(kPublicPath, "");
    if (is_private) return edit.write(kRecheckPath, "");
    forget_members(edit);  // Nothing keeps the list of a public channel current.
  });
}

bool record_channel_change(FeatureContext& context, const ChannelId& id, const ChannelEvent& event,
                           bool is_current) {
  if (is_own_joining(event)) return record_archiving(context, id, event, false);
  if (event.type.starts_with("member_")) {
    const bool joins = event.type == "member_joined_channel";
    // Leaving a public channel ends no access to its past incidents.
    if (!joins && !is_current && privacy_of(context, id) == Privacy::kPublic) return true;
    return record_membership(context, id, event.sender.user_id, joins);
  }
  if (event.type.ends_with("archive") || event.type.ends_with("_deleted"))
    return record_archiving(context, id, event, !event.type.ends_with("_unarchive"));
  return record_privacy(context, id, event.type == "channel_convert_to_private");
}

}  // namespace

Outcome handle_channel_change(Session& session, const ChannelEvent& event) {
  FeatureContext& context = session.context();
  const ChannelId& current = session.situation().id;
  bool stored = true;
  if (event.type == "channel_id_changed") {
    const std::string channel = string_at(event.body, "new_channel_id");
    stored =
        !is_slack_id(channel) || move_incident(context, current, event.sender.tenant(), channel);
  } else {
    for (const ChannelId& id : series_of(context, current))
      stored = record_channel_change(context, id, event, id == current) && stored;
  }
  if (is_own_joining(event)) {
    record_invitation(context, current);
  } else if (stored && event.type == "member_joined_channel") {
    welcome(session);
  }
  return {.overload = stored ? Overload::kNone : Overload::kRetry};
}

}  // namespace slack::chat
