#include "slack/workspace/chat/front/follow_ups.h"

#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

constexpr std::size_t kFollowUpIncidentsMax = 200;  // Each is one document to read.

}  // namespace

Outcome list_follow_ups(Session& session) {
  const Settings& settings = session.situation().settings;
  std::vector<ChannelId> series = series_of(session.context(), session.situation().id);
  ReplyBuilder out;
  std::size_t shown = 0;
  std::size_t hidden = 0;
  for (std::size_t read = 0; read < kFollowUpIncidentsMax && !series.empty(); ++read) {
    const ChannelId id = std::move(series.back());
    series.pop_back();
    const auto document = session.context().copy_of(id.incident_key());
    if (!document) continue;
    const Incident incident = read_incident(*document, id);
    const TaskList list = incident.resolved() || is_superseded(session.context(), id)
                              ? read_tasks(*document)
                              : TaskList();
    std::string heading =
        incident_headline(incident, settings) + " · " + local_time(incident.started_at) + '\n';
    for (const Task& task : list.tasks) {
      if (!task.open(settings.statuses)) continue;
      const std::string line =
          task_line(task, settings) + due_suffix(task, session.context().slack_time());
      if (hidden > 0 || !out.line(std::exchange(heading, "") + line)) {
        ++hidden;
        continue;
      }
      ++shown;
      const FieldId status{FieldKind::kStatus, std::string(task.id)};
      const SetField done = set_if_unchanged(*document, status, kDone);
      out.offer({{"Done", {done, {}, id.number()}},
                 {"Show", {RunText{"show " + task.label()}, {}, id.number()}}});
    }
  }
  if (shown == 0) {
    out.line("No resolved incident in this channel has open tasks.");
    out.offer({offer_command("Show the current tasks", "list")});
  }
  if (hidden > 0) out.last_line("… and " + std::to_string(hidden) + " more in the console.");
  if (shown > 0 && session.situation().id.number() > 1)
    out.footer("Use these buttons. A number that you type means a task of the current incident.");
  if (!series.empty()) {
    out.footer("This covers the last " + count_of(kFollowUpIncidentsMax, "incident") + '.');
  }
  return {.reply = to_message(out.finish()), .verb = "follow-ups"};
}

}  // namespace slack::chat
