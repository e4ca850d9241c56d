#include "slack/workspace/view/respond.h"

#include <algorithm>
#include <utility>

#include "crdt/types/idempotency.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/concurrency.h"
#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/model/timeline.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/change_reply.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/reports.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/view/message.h"

namespace slack::incident {
namespace {

ReplyBuilder begin_reply(const crdt::Document& document, const Situation& situation) {
  ReplyBuilder out;
  if (situation.superseded)
    out.line(earlier_incident_heading(read_incident(document, situation.id)));
  return out;
}

Message finish_reply(ReplyBuilder& out, const Situation& situation) {
  if (situation.lacks_incident) {
    out.last_line(
        "⚠️ This channel's incident is on a Muster peer that I can't reach. Its board will catch "
        "up once we reconnect.");
  }
  if (situation.partitioned) {
    out.footer(std::string(phrase::kPartitioned) + ", so changes made there don't show here yet.");
  }
  return to_message(out.finish());
}

std::string text_of_commands(const std::vector<Command>& commands) {
  std::string text;
  for (const Command& command : commands) text.append(text.empty() ? "" : "\n") += to_text(command);
  return text;
}

// The usual cause is a mistyped year.
void ask_about_distant_time(Draft& draft, const std::vector<Command>& commands) {
  constexpr std::chrono::days kPlausibleWithin{30};
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  const crdt::WallTime began = incident.declared ? incident.declared_at : draft.activity().time;
  for (const Command& command : commands) {
    const TypedTime* typed = typed_time_in(command);
    const auto time = typed == nullptr ? std::nullopt : read_typed_time(draft, *typed);
    const auto* note = std::get_if<Note>(&command);
    if (!time || *time + kPlausibleWithin >= began || (note != nullptr && !note->unsplit.empty()))
      continue;
    const auto days = std::chrono::floor<std::chrono::days>(began - *time).count();
    draft.refuse(
        {crdt::concat(local_time(*time, "{date_short} {time}"), " is ", std::to_string(days),
                      " days before this incident was declared. If that is a mistake, "
                      "send it again with the right date."),
         {{"Use that time anyway",
           {.action = RunText{text_of_commands(commands)}, .is_confirmed = true}}}});
  }
}

void ask_before_resolving(Draft& draft, const std::vector<Command>& commands) {
  if (!std::ranges::contains(draft.activity().events, EventType::kResolved, &Event::type)) return;
  if (auto question = question_before_resolving(draft, text_of_commands(commands)))
    draft.refuse(*std::move(question));
}

// Where the incident is on other peers, only a page declares one.
void ask_before_second_incident(Draft& draft, const std::vector<Command>& commands) {
  if (!draft.situation().lacks_incident ||
      !std::ranges::contains(draft.activity().events, EventType::kDeclared, &Event::type))
    return;
  draft.refuse(
      {"Nobody has been paged yet. To page from here, I must declare a second incident, "
       "which is merged into the first later.",
       {{"Declare and page",
         {.action = RunText{text_of_commands(commands)}, .is_confirmed = true}}}});
}

}  // namespace

Outcome change_outcome(const SlashCommand& sender, const Situation& situation, crdt::Edit edit,
                       std::string_view verb, const std::function<void(Draft&)>& write,
                       std::string_view afterword) {
  Draft draft(edit, situation);
  const Activity& activity = draft.activity();
  if (crdt::is_handled(edit.document(), activity.request)) {
    draft.tell("I have already done that.");
    if (const Task* added = draft.task(task_id(activity.request))) draft.show(added->id);
  } else {
    write(draft);
    check_key_times(draft);
    follow_playbooks(draft);
    remind_of_own_page(draft);
  }
  ReplyBuilder out = begin_reply(edit.document(), situation);
  write_result(out, draft);
  if (draft.changed() && !afterword.empty()) out.last_line(std::string(afterword));
  Outcome outcome{.reply = finish_reply(out, situation), .verb = verb};
  record_for_other_peers(draft);
  if (!draft.changed()) return outcome;
  const std::string key = situation.id.incident_key();
  outcome.confirmation = draft.remarks().empty();
  outcome.timeline_entry = encode(Entry{activity.request, activity.time, verb, sender.text,
                                        sender.user_id, sender.team_id, key});
  outcome.records.reserve(3);  // The router adds two.
  outcome.records.push_back(activity_record(key, activity));
  outcome.describe = encode_detail;
  outcome.edit.emplace(std::move(edit));
  return outcome;
}

Outcome command_outcome(const SlashCommand& sender, const Situation& situation, crdt::Edit edit,
                        const std::vector<Command>& commands, bool asks_first,
                        std::string_view afterword) {
  const std::string_view verb = verb_of(commands.front());
  // A retry can read differently from its original, which may have added the task that it names.
  if (!crdt::is_handled(edit.document(), edit.origin().request)) {
    Draft reader(edit, situation);
    ReplyBuilder out = begin_reply(edit.document(), situation);
    if (write_answer(out, reader, commands.front(), sender.command)) {
      if (reader.refusal()) write_result(out, reader);
      return {.reply = finish_reply(out, situation), .verb = verb};
    }
  }
  const auto write = [&](Draft& draft) {
    for (std::size_t i = 0; i < commands.size() && !draft.refusal(); ++i) {
      apply_command(draft, commands[i], i);
    }
    // Its buttons would repeat only the line that failed.
    if (commands.size() > 1) draft.drop_offers();
    if (!asks_first) return;
    ask_before_resolving(draft, commands);
    ask_before_second_incident(draft, commands);
    if (std::ranges::any_of(commands, typed_time_in)) ask_about_distant_time(draft, commands);
  };
  return change_outcome(sender, situation, std::move(edit), verb, write, afterword);
}

Outcome reply_with(std::string markup) {
  ReplyBuilder out;
  out.line(std::move(markup));
  return {.reply = to_message(out.finish())};
}

Outcome defer_reply() {
  Outcome outcome = reply_with("I couldn't work that out in time. Please try again in a moment.");
  outcome.defer = true;
  return outcome;
}

}  // namespace slack::incident
