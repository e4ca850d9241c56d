#include "slack/domain/incident/change/follow_up_changes.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/change/typed_time.h"
#include "slack/domain/incident/model/ticket.h"

namespace slack::incident {
namespace {

constexpr std::uint32_t kConfirmationMark = 0x7469636b;  // "tick"

bool has_ticket_or_waits(const Task& task) {
  return task.ticket != nullptr && task.ticket->state() != Ticket::State::kRefused;
}

// Leaves out the tasks that have a ticket, and says so if they were named.
std::vector<const Task*> tasks_for_tickets(Draft& draft, const CreateTickets& command) {
  const bool takes_all = command.tasks.empty();
  std::vector<const Task*> tasks =
      takes_all ? draft.all_tasks() : resolve_tasks(draft, command.tasks, command);
  std::erase_if(tasks, [&](const Task* task) {
    const bool is_open = task->open(draft.settings().statuses);
    if (takes_all || (is_open && !has_ticket_or_waits(*task)))
      return !is_open || has_ticket_or_waits(*task);
    draft.show(task->id);
    const bool is_created = task->ticket != nullptr && !task->ticket->links.empty();
    draft.tell('#' + task->label() +
               (is_created ? " already has a ticket."
                : is_open  ? " is already waiting for its ticket."
                           : " is finished, so it needs no ticket."));
    return true;
  });
  if (takes_all && tasks.empty()) draft.tell("No open task lacks a ticket.");
  return tasks;
}

// The request id that a press of the confirming button gets. It ends with kConfirmationMark, and
// the rest is a digest of what the question has shown. It differs after each request for a ticket.
crdt::RequestId confirmation_id(const std::vector<const Task*>& tasks, std::string_view title) {
  std::string shown;
  for (const Task* task : tasks) {
    shown.append(task->id).append(ticket_digest(*task, title));
    if (task->ticket != nullptr && task->ticket->request) shown += task->ticket->request->id;
  }
  crdt::RequestId id = crdt::request_id_of({shown});
  id.low = (id.low << 32U) | kConfirmationMark;
  return id;
}

// Its button names the tasks, so that it sends none that is added meanwhile.
Question confirmation_for(const std::vector<const Task*>& tasks, Privacy privacy,
                          const std::string& tracker, const crdt::RequestId& answer) {
  std::string message =
      crdt::concat("This incident ", privacy == Privacy::kPrivate ? "is" : "may be",
                   " private. Everyone who can read the project in ", escape(tracker),
                   " would see its title and:");
  CreateTickets confirmed{.is_confirmed = true};
  for (const Task* task : tasks) {
    message += crdt::concat("\n#", task->label(), " “", shorten(task->markup(), 60, 100), "”");
    confirmed.tasks.push_back(parse_ref(task->label()).value());
  }
  return {std::move(message), {{"Send it to " + tracker, {RunText{to_text(confirmed), answer}}}}};
}

}  // namespace

void set_due(Draft& draft, const SetDue& command) {
  const OffsetAt& offset = draft.situation().sender_offset;
  const crdt::WallTime now = draft.activity().time;
  const auto today = std::chrono::floor<std::chrono::days>(offset ? now + offset(now) : now);
  std::string date;
  if (command.day) {
    const std::chrono::sys_days day =
        day_of(*command.day, std::chrono::sys_days(today.time_since_epoch()));
    date = date_text(day);
    if (day.time_since_epoch() < today.time_since_epoch())
      return draft.refuse({date + " is in the past."});
  }
  for (const Task* task : resolve_tasks(draft, command.tasks, command))
    draft.set({FieldKind::kDue, std::string(task->id)}, date);
}

std::string ticket_digest(const Task& task, std::string_view title) {
  const std::vector<std::string> owners = task.assignees();
  return to_string(crdt::request_id_of(
      {title, task.markup(), join_names({owners.begin(), owners.end()}), task.due}));
}

void request_tickets(Draft& draft, const CreateTickets& command) {
  const std::string& tracker = draft.settings().tracker;
  if (tracker.empty()) {
    return draft.refuse(
        {"No tracker is set up. An operator can add one in the console, under Settings."});
  }
  if (!draft.situation().is_member(draft.actor()))
    return draft.refuse({"Only members of the team can use the tracker, so I created no ticket."});
  const std::vector<const Task*> tasks = tasks_for_tickets(draft, command);
  if (tasks.empty()) return;
  if (tasks.size() > kRefsMax)
    return draft.refuse({"That would create more than 20 tickets. Name the tasks instead."});
  const Privacy privacy = draft.situation().privacy();
  const Activity& activity = draft.activity();
  const std::string title = draft.value({FieldKind::kTitle});
  const crdt::RequestId answer = confirmation_id(tasks, title);
  const bool is_outdated = static_cast<std::uint32_t>(activity.request.low) == kConfirmationMark &&
                           activity.request != answer;
  if (privacy != Privacy::kPublic && (!command.is_confirmed || is_outdated))
    return draft.refuse(confirmation_for(tasks, privacy, tracker, answer));
  const TicketRequest request{to_string(activity.request), activity.actor, activity.time,
                              command.is_confirmed};
  for (const Task* task : tasks) {
    draft.edit().write(ticket_path(task->id, "wanted"), pack(request));
    if (command.is_confirmed)
      draft.edit().write(ticket_path(task->id, "confirmed"), ticket_digest(*task, title));
    draft.record({.type = EventType::kTicketRequested,
                  .task = std::string(task->id),
                  .label = task->label(),
                  .after = escape(tracker)});
  }
}

}  // namespace slack::incident
