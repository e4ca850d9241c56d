#include "slack/domain/incident/model/legacy.h"

#include <map>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/model/tasks.h"

namespace slack::incident {
namespace {

// Rewrites a finishing verb as the update that it stands for.
Update as_update(const TaskAction& action) {
  Update update{action.tasks};
  if (action.action == Action::kDone) update.status = kDone;
  if (action.action == Action::kCancel) update.status = kCanceled;
  if (action.action == Action::kReopen) update.status = StatusSet::standard().initial().name;
  if (action.action == Action::kTake) update.assign.emplace_back(kMe);
  if (action.action == Action::kDrop) update.unassign.emplace_back(kMe);
  return update;
}

void append_events(const Entry& entry, const Update& update, const Event& about,
                   std::vector<Event>& events) {
  using enum EventType;
  const auto append = [&](EventType type, std::string_view user, std::string_view after) {
    events.push_back({type, about.task, about.label, std::string(user == kMe ? entry.author : user),
                      "", std::string(after)});
  };
  if (update.text) append(kTaskEdited, "", *update.text);
  for (const std::string& user : update.assign) append(kTaskAssigned, user, kOn);
  for (const std::string& user : update.unassign) append(kTaskUnassigned, user, kOff);
  if (!update.status) return;
  const EventType unfinished = entry.verb == "reopen" ? kTaskReopened : kTaskStatusChanged;
  append(StatusSet::standard().finished(*update.status) ? kTaskFinished : unfinished, "",
         *update.status);
}

std::vector<Event> events_of_command(const Entry& entry) {
  std::vector<Event> events;
  const Vocabulary vocabulary{.source = Source::kProgram};
  Command command = parse(entry.text, vocabulary).front();
  // The entry's verb says that this text became a task, whatever it would do now.
  if (entry.verb == Add::kVerb && !std::holds_alternative<Add>(command))
    command = parse("add " + std::string(entry.text), vocabulary).front();
  if (verb_of(command) != entry.verb) return events;
  if (const auto* add = std::get_if<Add>(&command)) {
    const Event added{.task = task_id(entry.request), .after = add->text};
    events.push_back(added);
    append_events(entry, {.assign = add->users, .status = add->status}, added, events);
    return events;
  }
  Update update;
  if (const auto* action = std::get_if<TaskAction>(&command)) update = as_update(*action);
  if (const auto* typed = std::get_if<Update>(&command)) update = *typed;
  for (const TaskRef& task : update.tasks) {
    append_events(entry, update, {.label = to_text(task)}, events);
  }
  return events;
}

// For a text that now reads differently than it did.
Event event_of_verb(const Entry& entry) {
  using enum EventType;
  static const std::map<std::string_view, EventType> kTypeOfVerb = {
      {"add", kTaskAdded},       {"done", kTaskFinished}, {"cancel", kTaskFinished},
      {"reopen", kTaskReopened}, {"take", kTaskAssigned}, {"drop", kTaskUnassigned}};
  const auto type = kTypeOfVerb.find(entry.verb);
  Event event{type == kTypeOfVerb.end() ? kTaskEdited : type->second};
  if (event.type == kTaskAdded) event.task = task_id(entry.request);
  return event;
}

}  // namespace

Activity derive_activity(const Entry& entry) {
  std::vector<Event> events = events_of_command(entry);
  if (events.empty()) events.push_back(event_of_verb(entry));
  return {.request = entry.request,
          .time = entry.asked_at,
          .actor = std::string(entry.author),
          .order = {static_cast<std::uint64_t>(unix_seconds(entry.asked_at))},
          .events = std::move(events),
          .command = std::string(entry.text)};
}

}  // namespace slack::incident
