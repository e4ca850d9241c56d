#include "slack/features/api/index/entry.h"

#include <algorithm>
#include <map>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::api {
namespace {

constexpr std::size_t kCountedAlertNamesMax = 50;  // Of one incident. A storm's summary has more.
constexpr std::size_t kIndexedTaskCharsMax = 300;

// An alert's text starts with a line such as "DiskFull on db-3", and lists its labels further down.
// Alerts on several machines count as one. Those of several services do not.
std::string name_without_machine(const std::string& markup) {
  const std::string text = to_named_lines(markup, [](std::string_view) { return ""; }) + '\n';
  std::string name = text.substr(0, text.find('\n'));
  const std::size_t on = name.rfind(" on ");
  if (on == std::string::npos) return name;
  for (const char* label : {"instance=", "pod=", "node=", "host="}) {
    const std::string pair = label + name.substr(on + 4);
    if (text.contains(pair + ',') || text.contains(pair + '\n')) return name.substr(0, on);
  }
  return name;
}

std::vector<AlertCount> count_alerts(const History& history) {
  std::map<std::string, std::set<std::string>> firings;  // Two peers can record the same one.
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      if (event.type != EventType::kAlertFired) continue;
      const std::string name = name_without_machine(event.after);
      if (firings.size() < kCountedAlertNamesMax || firings.contains(name))
        firings[name].insert(event.subject);
    }
  }
  std::vector<AlertCount> counts;
  counts.reserve(firings.size());
  for (const auto& [name, ids] : firings)
    counts.push_back({name, static_cast<std::uint32_t>(ids.size())});
  return counts;
}

std::vector<OpenTask> open_tasks_in(const crdt::Document& document, const StatusSet& statuses) {
  std::vector<OpenTask> tasks;
  const TaskList list = read_tasks(document);
  for (const Task& task : list.tasks) {
    if (!task.open(statuses)) continue;
    const std::vector<std::string> assignees = task.assignees();
    tasks.push_back(
        {std::string(task.id), task.label(), excerpt(task.markup(), kIndexedTaskCharsMax),
         std::string(task.status_name(statuses)), join_names({assignees.begin(), assignees.end()}),
         std::string(task.due), crdt::WallTime(task.header.created)});
    if (task.ticket != nullptr) tasks.back().ticket = IndexedTicket{*task.ticket};
  }
  return tasks;
}

}  // namespace

crdt::Result<IndexedIncident> read_for_index(FeatureContext& context, const ChannelId& id,
                                             const StatusSet& statuses) {
  const auto document = context.copy_of(id.incident_key());
  const auto notices = context.copy_of(id.notice_key());
  if (!document || !notices) return document ? notices.error() : document.error();
  IndexedIncident indexed{summarize(id, *document, *notices, statuses), {}, {}, {}, {}};
  if (indexed.summary.state == IncidentState::kHidden) {
    indexed.merged_into = read_incident(*document, id).merged_into;
    return indexed;
  }
  // Expired records are deleted some time after the cutoff has moved.
  const crdt::WallTime cutoff = context.cutoff().of(id.incident_key());
  const auto history = load_history(context, id, *document, cutoff);
  if (!history) return history.error();
  indexed.summary.alerts = count_alerts(*history);
  SeverityTrail severities;
  for (const Activity& activity : *history) severities.add(activity);
  indexed.summary.severities = join_names(severities.names());
  indexed.passages = passages_of(id, *document, indexed.summary, *history);
  if (indexed.summary.open_tasks > 0) indexed.tasks = open_tasks_in(*document, statuses);
  if (!history->empty())
    indexed.oldest_record = std::ranges::min_element(*history, {}, &Activity::time)->time;
  return indexed;
}

}  // namespace slack::api
