#include "slack/workspace/chat/front/interactions.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/undo.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/workspace/chat/front/commands.h"
#include "slack/workspace/chat/front/message_events.h"
#include "slack/workspace/chat/front/modals.h"
#include "slack/workspace/chat/front/publish.h"
#include "slack/workspace/chat/notify/message_fetcher.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// A task's buttons on the board have a command as their value. Its block says what it showed, and
// its action id ends as the incident's name does.
std::optional<Press> press_of(const ButtonPress& press) {
  const std::string& value = press.command.text;
  if (value.starts_with('{')) return decode_press(value);
  const auto seen = decode_seen(press.block_id);
  if (!seen || value.empty() || press.command.channel_id.empty() ||
      seen->task.size() > kSlackIdCharsMax) {
    return std::nullopt;
  }
  Press read{RunText{value}, {}, incident_number_in(press.action_id)};
  if (value.starts_with("done ")) {
    read.action = SetField{{FieldKind::kStatus, seen->task}, std::string(kDone), seen->status};
  } else if (value.starts_with("take ")) {
    read.action =
        SetField{{FieldKind::kAssignee, seen->task, press.command.user_id}, std::string(kOn)};
  }
  return read;
}

Outcome set_field(Session& session, SetField set) {
  // Another peer drew the button, and Slack can show it before this peer has the change.
  if (is_ahead(session.document(), set)) {
    Outcome outcome = reply_with(
        "This peer has not received the change that you saw, so nothing was changed. Please press "
        "again in a moment.");
    outcome.defer = true;
    return outcome;
  }
  if (set.field.kind == FieldKind::kLead && set.value == kMe) set.value = session.sender().user_id;
  const bool done = set.field.kind == FieldKind::kStatus && set.value == kDone;
  const bool take = set.field.kind == FieldKind::kAssignee && set.value == kOn;
  const std::string_view verb = done ? "done" : take ? "take" : "update";
  return session.change(verb, [&](Draft& draft) {
    if (!has_buttons(set.field.kind)) return draft.refuse({"A button cannot make that change."});
    apply_field(draft, set);
  });
}

Outcome act_on_press(Session& session, const Press& press) {
  if (const auto* run = std::get_if<RunText>(&press.action))
    return run_text(session, run->text, Source::kSlashCommand, true);
  if (const auto* set = std::get_if<SetField>(&press.action)) return set_field(session, *set);
  if (const auto* undo = std::get_if<UndoRequest>(&press.action)) {
    return session.change("undo", [&](Draft& draft) { undo_request(draft, *undo); });
  }
  return reply_with("OK, I left it as it is.");
}

// A button in a DM outlives its user's membership.
bool has_lost_access(Session& session) {
  ChannelId id = session.situation().id;
  // An incident that is about to be declared has no members yet.
  if (id.number() > 1 && session.document().empty()) id = id.numbered(id.number() - 1);
  const std::string& user = session.sender().user_id;
  const auto document = session.context().copy_of(id.incident_key());
  const auto notices = session.context().copy_of(id.notice_key());
  return !document || document->winner(left_path(user)) != nullptr ||
         (notices && is_shut_out(*document, read_incident(*document, id), *notices, user));
}

// App Home has no place for an ephemeral message.
void show_in_modal(Session& session, const ButtonPress& press, const Message& reply) {
  const bool replaces = press.surface == Surface::kModal;
  const nlohmann::json view = kit::modal("Incident", kit::message_blocks(reply.blocks));
  session.context().slack().call_soon(
      {press.command.installation(), replaces ? kUpdateView : kOpenView},
      view_arguments(replaces ? "view_id" : "trigger_id",
                     replaces ? press.view_id : press.command.trigger_id, view),
      [](const ApiOutcome&) {});
}

}  // namespace

std::optional<Interaction> read_interaction(const Request& request) {
  SlashCommand sender = *command_in(request);
  std::optional<Press> press;
  std::uint32_t number = 0;
  if (const auto* button = std::get_if<ButtonPress>(&request)) {
    press = press_of(*button);
    if (!press) return std::nullopt;
    if (!press->channel.empty()) sender.channel_id = press->channel;
    const auto* run = std::get_if<RunText>(&press->action);
    if (run != nullptr && run->answer != crdt::RequestId{}) sender.id = run->answer;
    if (sender.channel_id.empty() && (run == nullptr || run->text != "declare"))
      return std::nullopt;
    if (run == nullptr || !run->text.starts_with("declare")) number = std::max(press->number, 1U);
  } else if (const auto* submission = std::get_if<ViewSubmission>(&request)) {
    const auto state = decode_form_state(submission->private_metadata);
    if (submission->callback_id != kFormCallbackId || !state) return std::nullopt;
    // In a shared channel, the payload can name the user's workspace instead of the app's.
    sender.team_id = state->tenant.team;
    sender.enterprise_id = state->tenant.enterprise;
    sender.is_enterprise_install = state->tenant.organization_wide;
    sender.channel_id = state->channel;
    if (state->kind != FormKind::kDeclare) number = state->number;
  } else if (const auto* shortcut = std::get_if<Shortcut>(&request)) {
    const bool on_message = !sender.channel_id.empty() && is_ts(shortcut->message.ts);
    if (!on_message && shortcut->callback_id != kDeclareShortcut) return std::nullopt;
  }
  return Interaction{std::move(sender), std::move(press), number};
}

Outcome wait_for_incident(const Request& request) {
  constexpr const char* kMessage =
      "This peer has not received the incident yet. Please try again in a moment.";
  const auto* submission = std::get_if<ViewSubmission>(&request);
  Outcome outcome = submission == nullptr
                        ? reply_with(kMessage)
                        : form_error(read_form_values(submission->values_json), kMessage);
  outcome.defer = true;
  return outcome;
}

Outcome handle_press(Session& session, const ButtonPress& button, const Press& press) {
  const bool in_view = button.surface == Surface::kHome || button.surface == Surface::kModal;
  session.from_home = in_view;
  if (press.is_confirmed) session.confirm();
  const bool outsider = !press.channel.empty() && has_lost_access(session);
  Outcome outcome = outsider
                        ? reply_with("You are no longer in that channel, so I changed nothing.")
                        : act_on_press(session, press);
  if (outcome.reply) bind_buttons(*outcome.reply, session.situation().id, press.channel);
  if (!in_view) {
    // The board shows the result of its own buttons.
    if (button.command.text.starts_with('{')) outcome.confirmation = false;
    return outcome;
  }
  if (outcome.defer) return outcome;
  if (outcome.changes())
    session.services().home.publish(button.command.tenant(), button.command.user_id);
  if (outcome.reply && (!outcome.confirmation || button.surface == Surface::kModal)) {
    show_in_modal(session, button, *outcome.reply);
  }
  return outcome;
}

Outcome handle_submission(Session& session, const ViewSubmission& submission) {
  const FormState state = decode_form_state(submission.private_metadata).value();
  const FormValues values = read_form_values(submission.values_json);
  if (state.kind == FormKind::kPublish) return submit_publication(session, state, values);
  Outcome outcome = session.defer_if_waiting(submit_form(session, state, values));
  if (state.from_home && outcome.body.empty()) {
    session.services().home.publish(state.tenant, session.sender().user_id);
  }
  return outcome;
}

Outcome handle_shortcut(Session& session, const Shortcut& shortcut) {
  if (shortcut.callback_id == kDeclareShortcut)
    return open_form(session, {FormKind::kDeclare}, true);
  if (shortcut.callback_id == kTimelineShortcut)
    return pin_message(session, shortcut.message, true);
  if (shortcut.callback_id != kAddTaskShortcut) return {};
  return session.change("add", [&](Draft& draft) {
    add_message_task(draft, session.sender().channel_id, shortcut.message);
  });
}

}  // namespace slack::chat
