#include "slack/incident/model/history.h"

#include <algorithm>
#include <deque>
#include <map>

#include "slack/feature/timeline_key.h"
#include "slack/incident/model/incident.h"
#include "slack/incident/model/tasks.h"
#include "slack/incident/model/timeline.h"

namespace slack::incident {

Activity derive_activity(const Entry& entry) {
  using enum EventType;
  static const std::map<std::string_view, EventType> kTypeOfVerb = {
      {"add", kTaskAdded},       {"done", kTaskFinished}, {"cancel", kTaskFinished},
      {"reopen", kTaskReopened}, {"take", kTaskAssigned}, {"drop", kTaskUnassigned}};
  const auto type = kTypeOfVerb.find(entry.verb);
  Event event{type == kTypeOfVerb.end() ? kTaskEdited : type->second};
  if (event.type == kTaskAdded) event.task = task_id(entry.request);
  return {.request = entry.request,
          .time = entry.asked_at,
          .actor = std::string(entry.author),
          .order = {static_cast<std::uint64_t>(unix_seconds(entry.asked_at))},
          .events = {event},
          .command = std::string(entry.text)};
}

History to_history(const std::vector<crdt::Bytes>& records) {
  History history;
  std::set<crdt::RequestId> typed;
  for (const crdt::Bytes& record : records) {
    if (!is_activity(record)) continue;
    auto activity = decode_activity(record);
    if (!activity) continue;
    typed.insert(activity->request);
    history.push_back(*std::move(activity));
  }
  for (const crdt::Bytes& record : records) {
    if (is_activity(record)) continue;
    const auto entry = decode_entry(record);
    if (entry && !typed.contains(entry->request)) history.push_back(derive_activity(*entry));
  }
  std::ranges::stable_sort(history, [](const Activity& a, const Activity& b) {
    return std::tie(a.order, a.request) < std::tie(b.order, b.request);
  });
  std::set<crdt::RequestId> seen;
  History unique;
  for (Activity& activity : history) {
    if (seen.insert(activity.request).second) unique.push_back(std::move(activity));
  }
  return unique;
}

crdt::Result<History> load_history(FeatureContext& context, const ChannelId& id,
                                   const crdt::Document& document, crdt::WallTime since) {
  std::vector<ChannelId> incidents = sources_of(document);
  incidents.push_back(id);
  std::vector<crdt::Bytes> records;
  for (const ChannelId& incident : incidents) {
    const std::string key = incident.incident_key();
    std::deque<crdt::Bytes> newest;
    const auto keep = [&](crdt::BytesView, crdt::BytesView value) {
      if (newest.size() == kHistoryRecordsMax) newest.pop_front();
      newest.emplace_back(value);
      return true;
    };
    const auto read =
        context.scan_records(timeline_prefix(key), timeline_key(key, since, {}), keep);
    if (!read) return read.error();
    std::ranges::move(newest, std::back_inserter(records));
  }
  return to_history(records);
}

std::set<crdt::RequestId> undone_requests(const History& history) {
  std::set<crdt::RequestId> undone;
  for (auto activity = history.rbegin(); activity != history.rend(); ++activity) {
    if (activity->undoes != crdt::RequestId{} && !undone.contains(activity->request)) {
      undone.insert(activity->undoes);
    }
  }
  return undone;
}

}  // namespace slack::incident
