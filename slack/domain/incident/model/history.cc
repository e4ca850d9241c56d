#include "slack/domain/incident/model/history.h"

#include <algorithm>
#include <deque>

#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::incident {

History to_history(const std::vector<crdt::Bytes>& records, Handlings handlings) {
  ActivityOrder order(handlings);
  for (const crdt::Bytes& record : records) order.add(record);
  History history;
  while (auto activity = order.take()) history.push_back(*std::move(activity));
  return history;
}

crdt::Result<History> load_history(FeatureContext& context, const ChannelId& id,
                                   const crdt::Document& document, crdt::WallTime since,
                                   Handlings handlings) {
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
  return to_history(records, handlings);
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
