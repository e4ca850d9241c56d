#include "slack/incident/handler.h"

#include <utility>

#include "slack/incident/grammar/command.h"
#include "slack/incident/grammar/grammar.h"
#include "slack/incident/model/timeline.h"
#include "slack/incident/view/render.h"

namespace slack {

Outcome run_command(const SlashCommand& command, const CommandContext& context, crdt::Edit edit) {
  const crdt::Document& document = edit.document();
  incident::Command parsed = incident::parse(command.text, context.statuses);
  if (context.seen != nullptr) {
    parsed = incident::as_pressed(std::move(parsed), *context.seen, document);
  }
  const incident::Context situation{command.user_id, command.user_name, command.signed_at,
                                    context.now,     context.letter,    context.split};
  const incident::Decision decision =
      incident::decide(document, parsed, situation, context.statuses, edit);
  const incident::Audience audience{command.user_id, command.command, context.split};

  Outcome outcome;
  outcome.verb = incident::verb_of(parsed);
  outcome.reply = incident::render(decision, context.statuses, audience);
  if (!decision.changed) return outcome;
  outcome.confirmation = decision.notices.empty();
  outcome.edit.emplace(std::move(edit));
  outcome.timeline_entry =
      incident::encode({command.id, command.signed_at, outcome.verb, command.text, command.user_id,
                        command.team_id, document_key(command)});
  outcome.describe = incident::encode_detail;
  return outcome;
}

HandlerResult handle(const SlashCommand& command, const crdt::Document& document,
                     HandlerContext context) {
  crdt::Edit edit(document, context.self, {command.id, command.user_id},
                  {command.signed_at.time_since_epoch().count()}, std::move(context.previous));
  Outcome outcome = run_command(command, context, std::move(edit));
  HandlerResult result;
  result.verb = outcome.verb;
  result.reply = to_ephemeral_json(*outcome.reply);
  result.remarks = !outcome.confirmation;
  if (!outcome.changes()) return result;
  FinishedChange change = finish_change(outcome, context.event, context.now);
  result.delta = std::move(change.delta);
  result.answer = std::move(change.answer);
  result.entry = std::move(outcome.timeline_entry);
  result.detail = std::move(change.detail);
  return result;
}

}  // namespace slack
