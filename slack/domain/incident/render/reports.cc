#include "slack/domain/incident/render/reports.h"

#include <algorithm>
#include <span>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"

namespace slack::incident {
namespace {

constexpr std::size_t kPageBytesMax = 6000;  // Leaves room for the incident's own lines.

struct ReportPage {
  std::span<std::string> lines;
  std::uint32_t number = 1;
  std::uint32_t count = 1;
};

// Returns the last page if `wanted` is beyond it.
ReportPage page_of(std::vector<std::string>& lines, std::uint32_t wanted) {
  std::vector<std::size_t> starts{0};
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t size = i - starts.back();
    if (size == kLinesPerPageMax || (size > 0 && bytes + lines[i].size() > kPageBytesMax)) {
      starts.push_back(i);
      bytes = 0;
    }
    bytes += lines[i].size();
  }
  const auto count = static_cast<std::uint32_t>(starts.size());
  const std::uint32_t number = std::clamp<std::uint32_t>(wanted, 1, count);
  starts.push_back(lines.size());
  return {std::span(lines).subspan(starts[number - 1], starts[number] - starts[number - 1]), number,
          count};
}

// `command` has a `page`.
void write_pager(ReplyBuilder& out, const ReportPage& page, auto command, const char* previous,
                 const char* next) {
  if (page.count == 1) return;
  std::vector<Offer> offers;
  const auto offer = [&](const char* label, std::uint32_t number) {
    command.page = number;
    offers.push_back(offer_command(label, to_text(command)));
  };
  if (page.number > 1) offer(previous, page.number - 1);
  if (page.number < page.count) offer(next, page.number + 1);
  out.offer(offers);
  out.footer("Page " + std::to_string(page.number) + " of " + std::to_string(page.count));
}

void write_task_page(ReplyBuilder& out, const std::vector<const Task*>& tasks, const List& list,
                     const Settings& settings) {
  std::vector<std::string> entries;
  entries.reserve(tasks.size());
  for (const Task* task : tasks) {
    std::string& entry = entries.emplace_back(task_line(*task, settings));
    for (const std::string& line : conflict_lines(*task, settings)) entry.append("\n").append(line);
  }
  const ReportPage page = page_of(entries, list.page);
  for (std::string& entry : page.lines) out.line(std::move(entry));
  write_pager(out, page, list, "Previous page", "Next page");
}

bool is_assigned_to(const Draft& draft, const Task& task, const std::string& user) {
  const auto id = user_id_of(draft, user);
  if (id != draft.actor()) return task.assigned(id.value_or(user));
  return task.assigned(*id) || task.assigned(PersonId::of_token(draft.situation().user_name));
}

bool is_in_scope(const Draft& draft, const Task& task, const List& list) {
  const StatusSet& statuses = draft.settings().statuses;
  if (task.removed != (list.scope == Scope::kRemoved)) return false;
  switch (list.scope) {
    case Scope::kFinished:
      return task.finished(statuses);
    case Scope::kMine:
      return !task.finished(statuses) && is_assigned_to(draft, task, draft.actor());
    case Scope::kUnassigned:
      return !task.finished(statuses) && task.assignees().empty();
    case Scope::kUnfinished:
      return !list.statuses.empty() || task.open(statuses);  // "!done" asks for finished ones.
    default:
      return true;
  }
}

std::vector<const Task*> select_tasks(const Draft& draft, const TaskList& all, const List& list) {
  std::vector<const Task*> selected;
  for (const Task& task : all.tasks) {
    const auto has_user = [&](const auto& user) { return is_assigned_to(draft, task, user); };
    const std::string_view status = task.status_name(draft.settings().statuses);
    if (is_in_scope(draft, task, list) &&
        (list.users.empty() || std::ranges::any_of(list.users, has_user)) &&
        (list.statuses.empty() || std::ranges::contains(list.statuses, status))) {
      selected.push_back(&task);
    }
  }
  return selected;
}

std::string first_task_hint(std::string_view command_name) {
  return std::string(phrase::kNoTasks) + ". To add one, type " +
         typed(command_name, "add check the disks @ann") + '.';
}

std::vector<std::string> timeline_lines(Draft& draft, std::string_view task) {
  const auto history = draft.history_since({});
  if (!history) return {};
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  const TaskList tasks = read_tasks(draft.document());
  Narrator narrator{
      .settings = draft.settings(), .local_times = true, .entries = draft.situation().entries};
  if (task.empty()) narrator.task = task_lookup(tasks);
  std::vector<std::string> lines;
  for (const Moment& moment : moments_of({draft.document(), incident, *history}, narrator, task)) {
    lines.push_back(local_time(moment.time) + "  " + moment.text);
  }
  std::ranges::reverse(lines);  // The first page has the newest entries.
  return lines;
}

std::vector<Offer> task_offers(const Draft& draft, const Task& task) {
  const std::string id(task.id);
  const auto set = [&](FieldId field, std::string_view value) {
    FieldVersion version = draft.version(field);
    return Press{SetField{std::move(field), std::string(value), std::move(version)}};
  };
  if (task.removed) return {{"Restore", set({FieldKind::kRemoved, id}, kOff)}};
  const StatusSet& statuses = draft.settings().statuses;
  const bool mine = task.assigned(draft.actor());
  const bool finished = task.finished(statuses);
  std::vector<Offer> offers{
      {mine ? "Drop" : "Take", set({FieldKind::kAssignee, id, draft.actor()}, mine ? kOff : kOn)},
      {finished ? "Reopen" : "Done",
       set({FieldKind::kStatus, id}, finished ? statuses.initial().name : kDone)},
      offer_command("Edit", "edit " + task.label()),
      offer_command("History", "history " + task.label()),
      {"Remove", set({FieldKind::kRemoved, id}, kOn)}};
  if (may_get_ticket(task, draft.settings()))
    offers.push_back(offer_command("Create ticket", "ticket " + task.label()));
  return offers;
}

}  // namespace

void write_overview(ReplyBuilder& out, Draft& draft, std::string_view command_name) {
  const Settings& settings = draft.settings();
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  if (incident.declared) {
    out.line(incident_headline(incident, settings));
    out.line(incident_facts(incident));
    out.line(labels_line(read_labels(draft.document())));
    out.line(update_line(incident));
    out.line(firing_line(draft.document()));
    out.line(paging_line(draft.document()));
    if (has_paged_nobody(draft.document(), incident, settings)) {
      out.line(kNobodyPagedLine);
      out.offer({offer_to_page(incident.service)}, true);
    }
    for (std::string& line : conflict_lines(draft.document(), settings)) out.line(std::move(line));
    for (std::string& line : link_lines(draft.document(), kReplyCharsMax - kReplyPartCharsMax))
      out.line(std::move(line));
  }
  const TaskList all = read_tasks(draft.document());
  const TaskCounts counts = count_tasks(all, settings.statuses);
  out.line(counts.known == 0 ? first_task_hint(command_name)
                             : counts_headline(counts, incident.resolved()));
  write_task_page(out, select_tasks(draft, all, {}), {}, settings);
  std::vector<Offer> offers{offer_command("Add a task", "add")};
  if (std::ranges::any_of(read_pages(draft.document()), &Page::awaits_answer)) {
    offers.insert(offers.begin(), offer_command("Acknowledge the page", "ack"));
  }
  if (incident.declared) offers.push_back(offer_command("Update the incident", "update"));
  if (incident.resolved() && !draft.situation().superseded)
    offers.push_back(offer_command("Declare the next incident", "declare"));
  if (!incident.declared && !incident.direct && !draft.situation().lacks_incident) {
    offers.push_back(offer_command("Declare an incident", "declare"));
  }
  if (const std::uint32_t number = draft.situation().id.number(); number > 1) {
    offers.push_back({"Previous incident", {.action = RunText{"status"}, .number = number - 1}});
  }
  offers.push_back(counts.known > 0 || incident.declared ? offer_command("Timeline", "timeline")
                                                         : offer_command("Help", "help"));
  out.offer(offers);
}

void write_list(ReplyBuilder& out, Draft& draft, const List& list, std::string_view command_name) {
  const TaskList all = read_tasks(draft.document());
  const std::size_t known = count_tasks(all, draft.settings().statuses).known;
  const std::vector<const Task*> tasks = select_tasks(draft, all, list);
  if (!tasks.empty()) {
    out.line(list.scope == Scope::kRemoved ? '*' + count_of(tasks.size(), "removed task") + '*'
                                           : '*' + count_of(tasks.size(), phrase::kTask) +
                                                 phrase::kOfTotal + std::to_string(known));
    return write_task_page(out, tasks, list, draft.settings());
  }
  for (const std::string& user : list.users) {
    if (!require_user(draft, user)) return;
  }
  if (known == 0) return out.last_line(first_task_hint(command_name));
  out.line("No task matches. This channel has " + count_of(known, "task") + '.');
  out.offer({offer_command("Show all tasks", "list all")});
}

void write_task(ReplyBuilder& out, Draft& draft, const ShowTask& show) {
  constexpr std::size_t kRecentMax = 5;
  const Task* task = resolve_task(draft, show.task, show);
  if (task == nullptr) return;
  std::vector<std::string> recent = timeline_lines(draft, task->id);
  if (draft.refusal()) return;
  const std::string_view status = task->status_name(draft.settings().statuses);
  out.line(
      "*#" + task->label() + "* · " +
      (task->removed ? "removed" : value_phrase({FieldKind::kStatus}, status, draft.settings())) +
      " · " + assignees_phrase(*task) + due_suffix(*task, draft.activity().time) +
      ticket_suffix(*task));
  out.line(task->markup());
  for (std::string& line : conflict_lines(*task, draft.settings())) out.line(std::move(line));
  out.offer(task_offers(draft, *task));
  recent.resize(std::min(recent.size(), kRecentMax));
  for (auto line = recent.rbegin(); line != recent.rend(); ++line) out.line(std::move(*line));
}

void write_notes(ReplyBuilder& out, Draft& draft, std::string_view command_name) {
  constexpr std::size_t kNotesShownMax = 15;
  const auto history = draft.history_since({});
  if (!history) return;
  const std::vector<RecordedNote> notes = read_notes(*history);
  std::size_t shown = 0;
  for (std::size_t number = notes.size(); number > 0; --number) {
    const RecordedNote& note = notes[number - 1];
    if (note.removed) continue;
    std::string line = "*Note " + std::to_string(number) + "* · " + local_time(note.time);
    line.append(" · ").append(mention(note.author)).append(": ");
    if (++shown > kNotesShownMax || !out.line(line.append(excerpt(note.added.after, 200)))) {
      out.last_line("The timeline has the older notes.");
      break;
    }
    out.offer({offer_command("Remove note " + std::to_string(number),
                             to_text(ChangeNote{note.added.subject}))});
  }
  if (shown == 0) return out.last_line("This incident has no notes.");
  out.footer("To change one, type " + typed(command_name, "edit note 1: new text") + '.');
}

void write_timeline(ReplyBuilder& out, Draft& draft, const ShowTimeline& show) {
  const Task* task = show.task ? resolve_task(draft, *show.task, show) : nullptr;
  if (draft.refusal()) return;
  std::vector<std::string> lines = timeline_lines(draft, task == nullptr ? "" : task->id);
  if (draft.refusal()) return;
  if (task != nullptr) out.line(task_line(*task, draft.settings()));
  if (lines.empty()) return out.last_line("Nothing has been recorded yet.");
  if (task == nullptr) out.line("*Timeline*");
  const ReportPage page = page_of(lines, show.page);
  for (auto line = page.lines.rbegin(); line != page.lines.rend(); ++line)
    out.line(std::move(*line));
  write_pager(out, page, show, "Newer", "Older");
}

}  // namespace slack::incident
