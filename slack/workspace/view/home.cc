#include "slack/workspace/view/home.h"

#include <algorithm>

#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/view/message.h"

namespace slack::incident {
namespace {

constexpr std::size_t kHomeIncidentsMax = 15;  // Leaves room for tasks.

void write_open_incidents(ReplyBuilder& out, const std::vector<HomeEntry>& entries,
                          const Settings& settings) {
  std::vector<Incident> open;
  for (const HomeEntry& entry : entries) {
    Incident incident = read_incident(entry.document, entry.id);
    if (incident.open() && incident.channel) open.push_back(std::move(incident));
  }
  std::ranges::sort(open, std::greater(), &Incident::declared_at);
  out.line(open.empty() ? "*No open incidents*" : "*Open incidents*");
  std::size_t shown = 0;
  for (const Incident& incident : open) {
    if (shown == kHomeIncidentsMax ||
        !out.line(incident_headline(incident, settings) + " in " +
                  channel_mention(incident.channel->channel) + '\n' + incident_facts(incident))) {
      break;
    }
    ++shown;
  }
  if (shown < open.size()) out.last_line("… and " + std::to_string(open.size() - shown) + " more");
  out.offer({offer_command("Declare an incident", "declare")}, true);
}

void write_own_tasks(ReplyBuilder& out, const std::string& user,
                     const std::vector<HomeEntry>& entries, const Settings& settings) {
  std::size_t count = 0;
  std::size_t hidden = 0;
  for (const HomeEntry& entry : entries) {
    const Incident incident = read_incident(entry.document, entry.id);
    if (!entry.member || !incident.channel) continue;
    const std::string& channel = incident.channel->channel;
    const TaskList list = read_tasks(entry.document);
    for (const Task& task : list.tasks) {
      if (!task.open(settings.statuses) || !task.assigned(user)) continue;
      if (count++ == 0) out.last_line("*Your tasks*");
      if (!out.line(task_line(task, settings) +
                    (incident.direct ? "" : " · " + channel_mention(channel)) +
                    (incident.resolved() ? " · follow-up" : ""))) {
        ++hidden;
        continue;
      }
      const FieldId status{FieldKind::kStatus, std::string(task.id)};
      const SetField done = set_if_unchanged(entry.document, status, kDone);
      out.offer({{"Done", {done, channel, entry.id.number()}},
                 {"Edit", {RunText{"edit " + task.label()}, channel, entry.id.number()}}});
    }
  }
  if (count == 0) out.last_line("*You have no open tasks*");
  if (hidden > 0) out.last_line("… and " + std::to_string(hidden) + " more");
}

}  // namespace

Message draw_open_incidents(const std::vector<HomeEntry>& entries, const Settings& settings) {
  ReplyBuilder out;
  write_open_incidents(out, entries, settings);
  return to_message(out.finish());
}

Message draw_own_tasks(const std::string& user, const std::vector<HomeEntry>& entries,
                       const Settings& settings) {
  ReplyBuilder out;
  out.set_summary("Your tasks");
  write_own_tasks(out, user, entries, settings);
  return to_message(out.finish());
}

Message draw_home(const std::string& user, const std::vector<HomeEntry>& entries,
                  const Settings& settings) {
  ReplyBuilder out;
  write_open_incidents(out, entries, settings);
  write_own_tasks(out, user, entries, settings);
  out.footer("Tasks appear here if both you and this app are in their channel.");
  return to_message(out.finish());
}

}  // namespace slack::incident
