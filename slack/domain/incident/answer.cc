#include "slack/domain/incident/answer.h"

#include "slack/domain/incident/grammar/help.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/reports.h"
#include "slack/domain/incident/render/settings_report.h"

namespace slack::incident {
namespace {

Question question_of(const Ask& ask) {
  Question question{ask.message};
  for (const Choice& choice : ask.choices) {
    question.offers.push_back(offer_command(choice.label, choice.command));
  }
  return question;
}

void write_report(ReplyBuilder& out, Draft& draft, Report report, std::string_view command_name) {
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

bool write_answer(ReplyBuilder& out, Draft& draft, const Command& command,
                  std::string_view command_name) {
  if (const auto* show = std::get_if<Show>(&command)) {
    write_report(out, draft, show->report, command_name);
  } else if (const auto* list = std::get_if<List>(&command)) {
    write_list(out, draft, *list, command_name);
  } else if (const auto* task = std::get_if<ShowTask>(&command)) {
    write_task(out, draft, *task);
  } else if (const auto* timeline = std::get_if<ShowTimeline>(&command)) {
    write_timeline(out, draft, *timeline);
  } else if (const auto* help = std::get_if<Help>(&command)) {
    const Vocabulary vocabulary = vocabulary_of(command_name, draft.settings(), draft.document());
    for (std::string& line : help_lines(help->topic, vocabulary)) out.line(std::move(line));
  } else if (const auto* ask = std::get_if<Ask>(&command)) {
    draft.refuse(question_of(*ask));
  } else if (const auto* form = std::get_if<OpenForm>(&command)) {
    draft.refuse({form_alternative(*form, command_name)});
  } else if (std::holds_alternative<Export>(command)) {
    draft.refuse({"This peer has no bot token, so it cannot send you a file."});
  } else if (!is_change(command)) {
    draft.refuse({"Only a running peer can answer that."});
  } else {
    return false;
  }
  return true;
}

Vocabulary vocabulary_of(std::string_view command_name, const Settings& settings,
                         const crdt::Document& document) {
  Vocabulary vocabulary{settings.statuses, settings.severities, command_name};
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
    case FormKind::kPublish:
      return type("publish", "publish api=major_outage \"Payments fail\": We are investigating.");
    case FormKind::kUpdateIncident:
      break;
  }
  return type("post an update", "update: we are rolling back");
}

}  // namespace slack::incident
