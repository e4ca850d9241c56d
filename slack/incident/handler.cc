#include "slack/incident/handler.h"

#include <utility>

#include "slack/incident/respond.h"

namespace slack {

std::string document_key(const SlashCommand& command) {
  return incident::ChannelId{command.installation(), command.channel_id}.incident_key();
}

HandlerResult handle(const SlashCommand& command, const crdt::Document& document,
                     HandlerContext context) {
  incident::Situation situation{.id = {command.installation(), command.channel_id},
                                .now = context.now,
                                .letter = context.letter,
                                .split = context.split,
                                .user_name = command.user_name};
  if (context.timeline != nullptr) {
    situation.history = [&](crdt::WallTime) { return incident::to_history(*context.timeline); };
  }
  crdt::Edit edit(document, context.self, {command.id, command.user_id},
                  {command.signed_at.time_since_epoch().count()}, std::move(context.previous));
  Outcome outcome = incident::command_outcome(
      command, situation, std::move(edit),
      incident::parse(command.text,
                      incident::vocabulary_of(command, situation.settings, document)));
  HandlerResult result;
  result.verb = outcome.verb;
  result.reply = to_ephemeral_json(*outcome.reply);
  result.remarks = !outcome.confirmation;
  if (!outcome.changes()) return result;
  FinishedChange change = finish_change(outcome, context.event, context.now);
  result.delta = std::move(change.delta);
  result.answer = std::move(change.answer);
  result.entry = std::move(outcome.timeline_entry);
  result.activity = std::move(outcome.records.front().value);
  result.detail = std::move(change.detail);
  return result;
}

}  // namespace slack
