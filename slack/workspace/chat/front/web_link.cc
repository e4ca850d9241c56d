#include "slack/workspace/chat/front/web_link.h"

#include "crdt/types/idempotency.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/sites/addresses.h"
#include "slack/runtime/feature/sign_in.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// The link is committed here, not returned as an edit, because the replica would store the reply.
// The marker keeps a replayed request from getting a second link.
bool store_link(Session& session, const Credential& link, const Caller& caller) {
  FeatureContext& context = session.context();
  const SlashCommand& sender = session.sender();
  auto edit = context.edit(link.key(), {sender.id, sender.user_id, sender.signed_at});
  if (!edit || crdt::is_handled(edit->document(), sender.id)) return false;
  add_sign_in(*edit, SignInKind::kLink, link.secret,
              {caller, sender.signed_at, sender.signed_at + kLinkLifetime});
  crdt::add_marker(*edit);
  crdt::expire_markers(*edit, edit->time());
  return context.commit_edit(link.key(), *edit);
}

}  // namespace

std::optional<Caller> sender_as_caller(Session& session) {
  const SlashCommand& sender = session.sender();
  const auto lookup = session.look_up_sender();
  if (!lookup) return std::nullopt;
  const std::optional<users::Membership>& member = lookup->membership;
  const std::string& name = lookup->person.name.empty() ? sender.user_name : lookup->person.name;
  return Caller{Role::kResponder,     name.empty() ? sender.user_id : name,
                sender.user_id,       sender.team_id,
                sender.enterprise_id, !member || member->is_outsider(sender.tenant())};
}

Outcome offer_web_link(Session& session) {
  FeatureContext& context = session.context();
  if (const auto allowed = oncall::may_sign_in(context); !allowed)
    return reply_with(capitalized(allowed.error().message) + '.');
  const std::optional<Caller> known = sender_as_caller(session);
  if (!known) return defer_reply();
  const Caller& caller = *known;
  const Credential link{subject_of(caller), context.draw_secret()};
  if (!store_link(session, link, caller)) {
    return reply_with("I couldn't make you a link. Please try again.");
  }
  ReplyBuilder out;
  out.line('<' + escape(sites::working_console_url(context) + "/ui/#/link/" + link.text()) +
           "|Open the Muster console>");
  out.set_summary("Your link to the Muster console");
  out.line("The link signs you in, so don't share it. It works once, within " +
           duration_text(kLinkLifetime) + ". You then stay signed in for " +
           count_of(kSessionLifetime.count(), "day") + ", even while Slack is down.");
  if (caller.guest) {
    out.footer(std::string(!session.look_up_sender()->membership
                               ? "Slack did not confirm that you are a full member"
                               : "You are a guest in this workspace") +
               ", so you will see only the incidents that you take part in.");
  }
  return {.reply = to_message(out.finish()), .verb = "web"};
}

}  // namespace slack::chat
