#include "slack/features/tickets/task_store.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/follow_up_changes.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/people.h"
#include "slack/domain/sites/place.h"

namespace slack::tickets {
namespace {

using incident::Draft;
using incident::EventType;
using incident::ticket_path;

StoredTask stored_task_in(const crdt::Document& document, const std::string& id,
                          const incident::StatusSet& statuses) {
  const auto task = incident::find_task(document, id);
  if (!task) return {};
  StoredTask stored{
      id, task->header.number, incident::read_ticket(document, id), {}, task->removed};
  for (const crdt::Leaf& leaf : document.at(ticket_path(id, "attempt")))
    stored.attempts.push_back(unpack<incident::TicketAttempt>(leaf.value));
  stored.is_watched = !stored.ticket.links.empty() && !task->removed && task->open(statuses) &&
                      document.at(ticket_path(id, "closed")).empty();
  return stored;
}

// `occasion` makes the request id, which is the same on every peer. `write` gets the task's label.
bool change_task(FeatureContext& context, const TaskName& name, std::string_view occasion,
                 const std::function<void(Draft&, const std::string&)>& write) {
  const incident::Situation situation = incident::situation_of(
      context, incident::after_merges(context, name.incident), incident::settings_of(context));
  const RequestOrigin origin{
      crdt::request_id_of({"ticket", situation.id.name(), name.task, occasion}),
      incident::kPagerActor, context.slack_time()};
  return !incident::commit_draft(context, situation, origin, [&](Draft& draft) {
    if (const incident::Task* task = draft.task(name.task)) write(draft, task->label());
  });
}

}  // namespace

// It is one word, so that a full-text search finds it.
std::string marker_of(const TaskName& name, const StoredTask& task) {
  // The incident had another name before a merge.
  if (!task.attempts.empty()) return task.attempts.back().marker;
  return "muster" + to_string(crdt::request_id_of({name.incident.name(), name.task})).substr(0, 20);
}

crdt::Result<std::vector<StoredTask>> read_asked_tasks(FeatureContext& context,
                                                       const incident::ChannelId& incident) {
  const incident::StatusSet& statuses = incident::settings_of(context).statuses;
  return context.inspect(incident.incident_key(), [&](const crdt::Document& document) {
    std::vector<StoredTask> tasks;
    if (!document.at(incident::kMergedPath).empty()) return tasks;
    for (const std::string& id : incident::tasks_with_tickets(document))
      tasks.push_back(stored_task_in(document, id, statuses));
    std::ranges::stable_sort(tasks, {}, &StoredTask::number);
    return tasks;
  });
}

crdt::Result<StoredTask> read_stored_task(FeatureContext& context, const TaskName& name) {
  const incident::StatusSet& statuses = incident::settings_of(context).statuses;
  return context.inspect(incident::after_merges(context, name.incident).incident_key(),
                         [&](const crdt::Document& document) {
                           return stored_task_in(document, name.task, statuses);
                         });
}

bool is_content_confirmed(FeatureContext& context, const TaskName& name) {
  const auto found = incident::follow_merged(context, name.incident);
  if (!found) return false;
  const auto& [id, document] = *found;
  const auto task = incident::find_task(document, name.task);
  if (!task) return false;
  const std::string digest =
      incident::ticket_digest(*task, incident::read_incident(document, id).title.value());
  return std::ranges::any_of(document.at(ticket_path(name.task, "confirmed")),
                             [&](const crdt::Leaf& leaf) { return leaf.value == digest; });
}

std::optional<TicketContent> read_content(FeatureContext& context, const TaskName& name) {
  const auto found = incident::follow_merged(context, name.incident);
  if (!found) return std::nullopt;
  const auto& [id, document] = *found;
  const auto task = incident::find_task(document, name.task);
  if (!task) return std::nullopt;
  users::NameCache names(context);
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  std::vector<std::string> owners = task->assignees();
  for (std::string& owner : owners) {
    if (!names(owner).empty()) owner = names(owner);
  }
  return TicketContent{to_prose(task->markup(), name_of), comma_list(owners),
                       to_prose(incident::read_incident(document, id).title.value(), name_of),
                       std::string(task->due),
                       sites::console_url(context.settings()) + "/ui/#/incidents/" + id.name()};
}

bool record_attempt(FeatureContext& context, const TaskName& name,
                    const incident::TicketAttempt& attempt) {
  return context.update(
      incident::after_merges(context, name.incident).incident_key(), context.slack_time(),
      [&](crdt::Edit& edit) { edit.write(ticket_path(name.task, "attempt"), pack(attempt)); });
}

bool record_link(FeatureContext& context, const TaskName& name, const incident::TicketLink& link) {
  return change_task(context, name, link.url, [&](Draft& draft, const std::string& label) {
    const std::string path = incident::ticket_link_path(name.task, link);
    if (!draft.document().at(path).empty()) return;
    draft.edit().write(path, pack(link));
    draft.record({EventType::kTicketCreated, name.task, label, link.name, "", link.url});
  });
}

bool replace_link(FeatureContext& context, const TaskName& name, const incident::TicketLink& former,
                  const incident::TicketLink& link) {
  return context.update(incident::after_merges(context, name.incident).incident_key(),
                        context.slack_time(), [&](crdt::Edit& edit) {
                          const std::string path = incident::ticket_link_path(name.task, former);
                          if (edit.document().at(path).empty()) return;
                          if (link.url != former.url) edit.remove(path);
                          edit.write(incident::ticket_link_path(name.task, link), pack(link));
                        });
}

bool record_failure(FeatureContext& context, const TaskName& name,
                    const incident::TicketFailure& failure) {
  const std::string occasion = (failure.is_final ? "refused " : "late ") + failure.request;
  return change_task(context, name, occasion, [&](Draft& draft, const std::string& label) {
    const incident::Ticket ticket = incident::read_ticket(draft.document(), name.task);
    if (!ticket.request || !ticket.waits_for(failure.request)) return;
    draft.edit().write(ticket_path(name.task, "failed"), pack(failure));
    draft.record({EventType::kTicketFailed, name.task, label, ticket.request->by, "",
                  escape(failure.reason)});
  });
}

bool record_closure(FeatureContext& context, const TaskName& name, const incident::TicketLink& link,
                    std::string_view status) {
  return change_task(context, name, "closed", [&](Draft& draft, const std::string& label) {
    if (!stored_task_in(draft.document(), name.task, draft.settings().statuses).is_watched) return;
    draft.edit().write(ticket_path(name.task, "closed"), std::string(status));
    draft.record({EventType::kTicketClosed, name.task, label, link.name, "", link.url});
    const incident::FieldId field{incident::FieldKind::kStatus, name.task};
    draft.mark_as_seen(field);
    draft.set(field, std::string(status));
  });
}

}  // namespace slack::tickets
