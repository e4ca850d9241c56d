#include "slack/incident/respond.h"

#include <utility>

#include "crdt/types/idempotency.h"
#include "slack/incident/change/apply.h"
#include "slack/incident/change/corrections.h"
#include "slack/incident/grammar/help.h"
#include "slack/incident/model/timeline.h"
#include "slack/incident/view/change_reply.h"
#include "slack/incident/view/phrases.h"
#include "slack/incident/view/reports.h"
#include "slack/incident/view/settings_report.h"
#include "slack/incident/view/task_lines.h"
#include "slack/outbound/reply_phrases.h"

namespace slack::incident {
namespace {

MessageBuilder begin_reply(const crdt::Document& document, const Situation& situation) {
  MessageBuilder out;
  if (situation.superseded)
    out.line(earlier_incident_heading(read_incident(document, situation.id)));
  return out;
}

Message finish_reply(MessageBuilder& out, const Situation& situation) {
  if (situation.partitioned) {
    out.footer(std::string(phrase::kPartitioned) + ", so changes made there don't show here yet.");
  }
  return out.finish();
}

Question question_of(const Ask& ask) {
  Question question{ask.message};
  for (const Choice& choice : ask.choices) {
    question.offers.push_back(offer_command(choice.label, choice.command));
  }
  return question;
}

void write_report(MessageBuilder& out, Draft& draft, Report report, std::string_view command_name) {
  const Situation& situation = draft.situation();
  if (report == Report::kPlaybooks) {
    write_playbooks(out, situation.playbooks(), situation.settings);
  } else if (report == Report::kSettings) {
    write_settings(out, situation.settings, situation.id.installation);
  } else if (report == Report::kNotes) {
    write_notes(out, draft, command_name);
  } else if (report == Report::kIncidents) {
    draft.refuse({"This peer has no bot token, so it cannot tell which incidents you may see."});
  } else {
    write_overview(out, draft, command_name);
  }
}

}  // namespace

bool write_answer(MessageBuilder& out, Draft& draft, const Command& command,
                  const SlashCommand& sender) {
  if (const auto* show = std::get_if<Show>(&command)) {
    write_report(out, draft, show->report, sender.command);
  } else if (const auto* list = std::get_if<List>(&command)) {
    write_list(out, draft, *list, sender.command);
  } else if (const auto* task = std::get_if<ShowTask>(&command)) {
    write_task(out, draft, *task);
  } else if (const auto* timeline = std::get_if<ShowTimeline>(&command)) {
    write_timeline(out, draft, *timeline);
  } else if (const auto* help = std::get_if<Help>(&command)) {
    const Vocabulary vocabulary = vocabulary_of(sender, draft.settings(), draft.document());
    for (std::string& line : help_lines(help->topic, vocabulary)) out.line(std::move(line));
  } else if (const auto* ask = std::get_if<Ask>(&command)) {
    draft.refuse(question_of(*ask));
  } else if (const auto* form = std::get_if<OpenForm>(&command)) {
    draft.refuse({form_alternative(*form, sender.command)});
  } else if (std::holds_alternative<Export>(command)) {
    draft.refuse({"This peer has no bot token, so it cannot send you a file."});
  } else if (std::holds_alternative<ShowPast>(command) || std::holds_alternative<OnCall>(command) ||
             std::holds_alternative<ShowStats>(command)) {
    draft.refuse({"Only a running peer can answer that."});
  } else {
    return false;
  }
  return true;
}

Vocabulary vocabulary_of(const SlashCommand& sender, const Settings& settings,
                         const crdt::Document& document) {
  Vocabulary vocabulary{settings.statuses, settings.severities, sender.command};
  vocabulary.has_task = [&document](const TaskRef& ref) {
    return !read_tasks_called(document, {&ref, 1}).find(ref).empty();
  };
  vocabulary.open_tasks = [&document, &settings] {
    std::vector<OpenTask> open;
    for (const Task& task : read_tasks(document).tasks) {
      const auto ref = task.open(settings.statuses) ? parse_ref(task.label()) : std::nullopt;
      if (ref) open.push_back({*ref, task.markup()});
    }
    return open;
  };
  return vocabulary;
}

Outcome change_outcome(const SlashCommand& sender, const Situation& situation, crdt::Edit edit,
                       std::string_view verb, const std::function<void(Draft&)>& write) {
  Draft draft(edit, situation);
  const Activity& activity = draft.activity();
  if (crdt::is_handled(edit.document(), activity.request)) {
    draft.tell("I have already done that.");
    if (const Task* added = draft.task(task_id(activity.request))) draft.show(added->id);
  } else {
    write(draft);
    check_key_times(draft);
  }
  MessageBuilder out = begin_reply(edit.document(), situation);
  write_result(out, draft);
  Outcome outcome{.reply = finish_reply(out, situation), .verb = verb};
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
                        const std::vector<Command>& commands) {
  const std::string_view verb = verb_of(commands.front());
  // A retry can read differently from its original, which may have added the task that it names.
  if (!crdt::is_handled(edit.document(), edit.origin().request)) {
    Draft reader(edit, situation);
    MessageBuilder out = begin_reply(edit.document(), situation);
    if (write_answer(out, reader, commands.front(), sender)) {
      if (reader.refusal()) write_result(out, reader);
      return {.reply = finish_reply(out, situation), .verb = verb};
    }
  }
  return change_outcome(sender, situation, std::move(edit), verb, [&](Draft& draft) {
    for (std::size_t i = 0; i < commands.size() && !draft.refusal(); ++i) {
      apply_command(draft, commands[i], i);
    }
    // Its buttons would repeat only the line that failed.
    if (commands.size() > 1) draft.drop_offers();
  });
}

std::string form_alternative(const OpenForm& form, std::string_view command_name) {
  const auto type = [&](std::string_view what, const std::string& text) {
    return "To " + std::string(what) + " without a form, type " + typed(command_name, text) + '.';
  };
  switch (form.kind) {
    case FormKind::kAddTask:
      return type("add a task", "add check the disks @ann");
    case FormKind::kEditTask:
      return type("edit a task", (form.task ? to_text(*form.task) : "3") + ": new text");
    case FormKind::kDeclare:
      return type("declare an incident", "declare Checkout is down");
    case FormKind::kUpdateIncident:
      break;
  }
  return type("post an update", "update: we are rolling back");
}

Outcome reply_with(std::string markup) {
  MessageBuilder out;
  out.line(std::move(markup));
  return {.reply = out.finish()};
}

Outcome defer_reply() {
  Outcome outcome = reply_with("I couldn't work that out in time. Please try again in a moment.");
  outcome.defer = true;
  return outcome;
}

}  // namespace slack::incident
