#include "slack/domain/incident/change/task_commands.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::incident {
namespace {

std::string unknown_name_sentence(const Draft& draft, const std::string& name) {
  if (const auto found = draft.situation().complete_person(draft.actor(), name); !found)
    return escape(found.error().message) + ". Type more of the name.";
  const std::string nearest = draft.situation().nearest_person(name.substr(1));
  return "I don't know who " + shorten(escape(name), 80, 400) + " is. " +
         (nearest.empty() ? "Type @ and their handle, or pick them from Slack's list."
                          : "Did you mean @" + escape(nearest) + '?');
}

Command with_task(Command command, const TaskRef& from, const TaskRef& to) {
  std::visit(
      [&](auto& form) {
        if constexpr (requires { form.tasks; }) std::ranges::replace(form.tasks, from, to);
        if constexpr (requires { form.task; }) form.task = to;
      },
      command);
  return command;
}

Question which_task(const TaskRef& ref, const std::vector<const Task*>& found,
                    const Command& command) {
  constexpr std::size_t kTasksOfferedMax = 10;
  Question question{std::to_string(found.size()) + phrase::kSharedNumber + to_text(ref) +
                    ". Which one do you mean?"};
  for (const Task* task : found) {
    const auto exact = parse_ref(task->label());
    if (!exact || question.offers.size() == kTasksOfferedMax) continue;
    question.message.append("\n*#").append(task->label()).append("* ");
    question.message += shorten(task->markup(), 60, 120);
    question.offers.push_back(
        offer_command('#' + task->label(), to_text(with_task(command, ref, *exact))));
  }
  return question;
}

void set_assignee(Draft& draft, const Task& task, const std::string& user, std::string_view value) {
  if (value == kOn && !task.assigned(user) && !require_active(draft, user)) return;
  draft.set({FieldKind::kAssignee, std::string(task.id), user}, std::string(value));
}

// Stored tasks can have a raw "@name" as an assignee.
void unassign(Draft& draft, const Task& task, const std::string& user) {
  if (task.assigned(user)) return set_assignee(draft, task, user, kOff);
  const auto id = require_user(draft, user);
  if (!id) return;
  const std::string own_name = PersonId::of_token(draft.situation().user_name);
  const bool by_name = *id == draft.actor() && !task.assigned(*id) && task.assigned(own_name);
  set_assignee(draft, task, by_name ? own_name : *id, kOff);
}

// It is higher than every position in the document, and than those that another side of a
// partition has given earlier.
std::uint64_t top_position(const Draft& draft) {
  constexpr std::uint64_t kPositionsPerSecond = 1'000'000;
  const CausalOrder order = order_after(draft.document(), draft.activity().time);
  return order.second * kPositionsPerSecond + order.clock + draft.activity().events.size();
}

void act_on_task(Draft& draft, Action action, const Task& task) {
  const StatusSet& statuses = draft.settings().statuses;
  const auto set = [&](FieldKind kind, std::string_view value) {
    draft.set({kind, std::string(task.id)}, std::string(value));
  };
  switch (action) {
    case Action::kDone:
      return set(FieldKind::kStatus, kDone);
    case Action::kCancel:
      return set(FieldKind::kStatus, kCanceled);
    case Action::kReopen:
      if (task.finished(statuses) || task.status.in_conflict()) {
        return set(FieldKind::kStatus, statuses.initial().name);
      }
      draft.restate({{FieldKind::kStatus, std::string(task.id)},
                     statuses.initial().name,
                     Restatement::Condition::kEnded});
      draft.show(task.id);
      return draft.tell('#' + task.label() + phrase::kAlready + "open.");
    case Action::kTake:
      return set_assignee(draft, task, draft.actor(), kOn);
    case Action::kDrop:
      return unassign(draft, task, draft.actor());
    case Action::kRemove:
      return set(FieldKind::kRemoved, kOn);
    case Action::kRestore:
      return set(FieldKind::kRemoved, kOff);
    case Action::kTop:
      return set(FieldKind::kPosition, std::to_string(top_position(draft)));
  }
}

// "note at 23:00 the certificate expires" is not about yesterday.
bool is_near_incident(const Draft& draft, crdt::WallTime time) {
  constexpr std::chrono::hours kBeforeStartMax{3};
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  return time >=
         (incident.declared ? incident.started_at : draft.activity().time) - kBeforeStartMax;
}

}  // namespace

std::optional<std::string> user_id_of(const Draft& draft, const std::string& user) {
  if (user == kMe) return draft.actor();
  if (!PersonId(user).is_token()) return user;
  if (user.substr(1) == draft.situation().user_name) return draft.actor();
  std::string id = draft.situation().find_person(user.substr(1));
  if (id.empty()) {
    const auto completed = draft.situation().complete_person(draft.actor(), user);
    if (completed) id = *completed;
  }
  return id.empty() ? std::nullopt : std::optional(std::move(id));
}

std::optional<std::string> require_user(Draft& draft, const std::string& user) {
  auto id = user_id_of(draft, user);
  if (!id) draft.refuse({unknown_name_sentence(draft, user)});
  return id;
}

bool require_active(Draft& draft, const std::string& user) {
  if (draft.situation().is_replay || !draft.situation().has_left(user)) return true;
  draft.refuse({PersonId(user).mention() + " is deactivated. Name someone else."});
  return false;
}

const Task* resolve_task(Draft& draft, const TaskRef& ref, const Command& command) {
  const std::vector<const Task*> found = draft.find(ref);
  const bool guess = crdt::injected(crdt::Bug::kGuessInsteadOfAsking) && !found.empty();
  if (found.size() == 1 || guess) return found.front();
  if (found.empty()) {
    draft.refuse({phrase::kNoSuchTask + to_text(ref) + " in this channel.",
                  {offer_command("Show all tasks", "list all")}});
  } else {
    draft.refuse(which_task(ref, found, command));
  }
  return nullptr;
}

std::vector<const Task*> resolve_tasks(Draft& draft, const std::vector<TaskRef>& refs,
                                       const Command& command, bool removed_too) {
  std::vector<const Task*> tasks;
  for (const TaskRef& ref : refs) {
    const Task* task = resolve_task(draft, ref, command);
    if (task == nullptr || !(removed_too || require_present(draft, *task))) return {};
    if (std::ranges::find(tasks, task) == tasks.end()) tasks.push_back(task);
  }
  return tasks;
}

bool require_present(Draft& draft, const Task& task) {
  if (!task.removed) return true;
  const SetField restore{{FieldKind::kRemoved, std::string(task.id)}, std::string(kOff)};
  draft.refuse({'#' + task.label() + " has been removed.", {{"Restore it", {restore}}}});
  return false;
}

void add_task(Draft& draft, const Add& add, const std::string& id) {
  if (const Task* existing = draft.task(id)) {
    draft.show(id);
    return draft.tell("That is already task #" + existing->label() + '.');
  }
  std::string text = add.text;
  std::vector<std::string> users;
  for (const std::string& user : add.users) {
    const auto known = user_id_of(draft, user);
    if (!known) {
      text.append(" ").append(escape(user));
      draft.tell(unknown_name_sentence(draft, user) + " I kept it in the task's text.");
    } else if (std::ranges::find(users, *known) == users.end()) {
      users.push_back(*known);
    }
  }
  if (!draft.add_task(id, text)) return;
  if (add.status && *add.status != draft.settings().statuses.initial().name) {
    draft.set({FieldKind::kStatus, id}, *add.status);
  }
  for (const std::string& user : users) set_assignee(draft, *draft.task(id), user, kOn);
}

void update_tasks(Draft& draft, const Update& update) {
  std::vector<std::string> assign;
  for (const std::string& user : update.assign) {
    if (const auto id = require_user(draft, user)) assign.push_back(*id);
  }
  for (const Task* task : resolve_tasks(draft, update.tasks, update)) {
    const std::string id(task->id);
    if (update.text) draft.set({FieldKind::kText, id}, *update.text);
    if (update.status) draft.set({FieldKind::kStatus, id}, *update.status);
    for (const std::string& user : assign) set_assignee(draft, *task, user, kOn);
    for (const std::string& user : update.unassign) unassign(draft, *task, user);
    if (!update.reassign) continue;
    for (const std::string& user : task->assignees()) {
      if (std::ranges::find(assign, user) == assign.end()) set_assignee(draft, *task, user, kOff);
    }
    draft.restate({{FieldKind::kAssignee, id},
                   join_names({assign.begin(), assign.end()}),
                   Restatement::Condition::kUnlisted});
    draft.show(id);
  }
}

void act_on_tasks(Draft& draft, const TaskAction& action) {
  const bool removed_too = action.action == Action::kRemove || action.action == Action::kRestore;
  std::vector<const Task*> tasks = resolve_tasks(draft, action.tasks, action, removed_too);
  if (action.action == Action::kTop) std::ranges::reverse(tasks);
  for (const Task* task : tasks) act_on_task(draft, action.action, *task);
}

void add_note(Draft& draft, const Note& note, std::optional<crdt::WallTime> at) {
  if (note.at) at = read_typed_time(draft, *note.at);
  std::string objection = note.at || at ? objection_to(draft, at) : "";
  if (!note.unsplit.empty() && (!objection.empty() || !is_near_incident(draft, at.value())))
    return add_note(draft, {note.task, note.unsplit});
  if (!objection.empty()) {
    return draft.refuse(
        {std::move(objection),
         {offer_command("Add it without the time", to_text(Note{note.task, note.text}))}});
  }
  const Activity& activity = draft.activity();
  Event event{.type = EventType::kNoteAdded,
              .subject = task_id(activity.request, activity.events.size()),
              .after = note.text,
              .at = at ? timestamp_text(*at) : ""};
  if (note.task) {
    const Task* task = resolve_task(draft, *note.task, note);
    if (task == nullptr || !require_present(draft, *task)) return;
    event.task = task->id;
    event.label = task->label();
    draft.edit().write("t/" + event.task + "/noted", "");
  }
  draft.record(std::move(event));
}

}  // namespace slack::incident
