#include "slack/workspace/chat/front/new_channel.h"

#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/channel_request.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/change_reply.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {

std::optional<Question> store_new_incident(Session& session, const Declare& declare,
                                           const DeclarationExtras& extras) {
  const SlashCommand& sender = session.sender();
  Situation situation = session.situation();
  situation.id = ChannelId::placeholder(sender.installation(), sender.id);
  situation.lacks_incident = false;
  return commit_draft(
      session.context(), situation, {sender.id, sender.user_id, sender.signed_at},
      [&](Draft& draft) {
        // Its marker has expired if it is declared.
        if (!draft.document().empty()) return;
        declare_incident(draft, declare, extras);
        request_channel(draft, declare.place == Place::kNewPrivateChannel, sender.tenant());
        if (sender.channel_id.empty() || sender.channel_id.starts_with('D')) return;
        draft.edit().write(kOriginPath, pack(Origin{sender.channel_id, session.thread,
                                                    declare.place == Place::kNewChannel}));
      });
}

std::optional<Message> confirm_new_incident(Session& session, const Declare& declare) {
  const SlashCommand& sender = session.sender();
  const std::string channel =
      std::string(declare.place == Place::kNewChannel ? "the public" : "the private") +
      " channel #" +
      new_channel_name(session.situation().settings, ChannelId::placeholder({}, sender.id),
                       declare.title, sender.signed_at);
  const std::string creation =
      session.services().shared.calls_slack
          ? "I'm creating " + channel + " and will invite you."
          : "This peer has no bot token, so " + channel + " appears only if another peer has one.";
  const ChannelId id = ChannelId::placeholder(sender.installation(), sender.id);
  const Settings& settings = session.situation().settings;
  const auto is_unpaged = session.context().inspect(id.incident_key(), [&](const auto& document) {
    return has_paged_nobody(document, read_incident(document, id), settings);
  });
  const std::string warning =
      is_unpaged && *is_unpaged
          ? crdt::concat("\n", kNobodyPagedLine, " The board there has a button for that.")
          : "";
  return reply_with(kDeclaredElsewherePhrase + creation + " To withdraw it, type " +
                    typed(sender.command, "undo") + " there." + warning)
      .reply;
}

Outcome declare_in_new_channel(Session& session, const Declare& declare) {
  if (auto refusal = store_new_incident(session, declare)) {
    ReplyBuilder out;
    write_question(out, *std::move(refusal), session.sender().id);
    return {.reply = to_message(out.finish())};
  }
  // Without this event, `undo` would revert the sender's previous change here.
  const auto leave_marker = [](Draft& draft) {
    if (!draft.document().empty()) draft.record({EventType::kDeclaredElsewhere});
  };
  Outcome outcome = session.change("declare", leave_marker);
  outcome.timeline_entry.clear();  // It has the title, which may be private.
  outcome.reply = confirm_new_incident(session, declare);
  outcome.verb = kDeclaredElsewhereVerb;
  return outcome;
}

}  // namespace slack::chat
