#include "slack/features/paging/notices/activity_notices.h"

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/notices/incident_words.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::paging {
namespace {

// For the incident's document to arrive, and for the sender to undo a slip.
constexpr std::chrono::seconds kAppointmentWait{3};

}  // namespace

void Appointments::stored(std::string_view key, std::uint64_t row) {
  const auto value = context_.record(key);
  if (!value || !*value || !is_activity(**value)) return;
  // This runs for every command, and few are news or name a person without Slack.
  if (context_.settings().has_slack && (*value)->find("P-") == std::string::npos) {
    const auto activity = decode_activity(**value);
    if (!activity || !has_incident_news(*activity)) return;
  }
  queue_.set_row(std::string(key), row);
  queue_.wait_until(std::string(key), context_.now().steady + kAppointmentWait);
}

std::optional<crdt::Instant> Appointments::tick() {
  return queue_.run([this](const std::string& key) { announce(key); });
}

// Whoever holds a task or a role may see the incident, even if it is private.
void Appointments::announce(const std::string& key) {
  const auto id = ChannelId::from_key(timeline_document(key));
  const auto value = context_.record(key);
  if (!id || !value || !*value) return;
  const auto activity = decode_activity(**value);
  const auto document = context_.copy_of(id->incident_key());
  if (!activity || !document) return;
  tell_incident_news({context_, outboxes_, *id, *document}, *document, *activity,
                     settings_of(context_));

  std::map<std::pair<std::string, std::string_view>, std::vector<std::string>>
      given;  // By person and kind.
  for (const Event& event : activity->events) {
    const std::string user(event.appointee());
    if (!PersonId(user).is_person() || user == activity->actor ||
        read_field(*document, event.field().value().path()).value() != event.after)
      continue;
    const auto task = event.task.empty() ? std::nullopt : find_task(*document, event.task);
    if (!event.task.empty() && (!task || task->removed)) continue;
    given[{user, event.notice_kind()}].push_back(
        task ? crdt::concat("the task #", task->label(), " ", in_quotes(task->markup()))
             : crdt::concat("the ", event.subject.empty() ? "lead" : escape(event.subject),
                            " role"));
  }
  const std::string title(read_incident(*document, *id).title.value());
  const std::string actor = is_alert_source(activity->actor)
                                ? "An alert"
                                : capitalized(alerts::party_text(activity->actor));
  for (const auto& [what, items] : given) {
    const auto& [user, kind] = what;
    const Addressee to(context_, outboxes_, user);
    if (to.is_in_slack()) continue;  // That notice has buttons, and comes from the chat feature.
    to.tell({.kind = kind,
             .occasion = {activity->time,
                          crdt::request_id_of({kind, to_string(activity->request), user})},
             .title = crdt::concat("You have a ", kind, " in ",
                                   title.empty() ? "an incident" : in_quotes(title)),
             .text = crdt::concat(actor, " gave you ", listed(items), "."),
             .console_path = console_path_of(*id)});
  }
}

}  // namespace slack::paging
