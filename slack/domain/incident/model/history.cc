#include "slack/domain/incident/model/history.h"

#include <algorithm>
#include <deque>

#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::incident {
namespace {

bool has_event_of_type(const Activity& activity, EventType type) {
  return std::ranges::contains(activity.events, type, &Event::type);
}

// Tasks and notes outlast a withdrawal, so their events stay.
void drop_withdrawn_incident(History& history) {
  const auto declaration = std::find_if(history.rbegin(), history.rend(), [](const Activity& one) {
    return has_event_of_type(one, EventType::kDeclared) && one.undoes == crdt::RequestId{};
  });
  auto earlier = std::find_if(declaration, history.rend(), [](const Activity& one) {
    return has_event_of_type(one, EventType::kWithdrawn);
  });
  for (; earlier != history.rend(); ++earlier) {
    std::erase_if(earlier->events, [](const Event& event) {
      return event.type >= EventType::kDeclared && event.type <= EventType::kUpdateWithdrawn;
    });
  }
}

}  // namespace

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
  History history = to_history(records, handlings);
  if (handlings == Handlings::kFirst) drop_withdrawn_incident(history);
  return history;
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

void SeverityTrail::add(const Activity& activity) {
  by_request_.erase(activity.undoes);
  for (const Event& event : activity.events) {
    if (event.type == EventType::kWithdrawn) by_request_.clear();
    if (event.type == EventType::kSeverityChanged && !event.after.empty())
      by_request_.emplace(activity.request, event.after);
  }
}

std::set<std::string> SeverityTrail::names() const {
  std::set<std::string> all;
  for (const auto& [request, name] : by_request_) all.insert(name);
  return all;
}

std::optional<Activity> load_activity(FeatureContext& context, crdt::BytesView key) {
  const auto value = context.record(key);
  if (!value || !*value || !is_activity(**value)) return std::nullopt;
  auto activity = decode_activity(**value);
  return activity ? std::optional(*std::move(activity)) : std::nullopt;
}

}  // namespace slack::incident
