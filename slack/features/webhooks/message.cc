#include "slack/features/webhooks/message.h"
#include "slack/domain/incident/vocabulary/history_type.h"

#include <map>
#include <string>
#include <utility>

namespace slack::webhooks {

std::vector<std::string_view> types_matching(std::string_view pattern) {
  std::vector<std::string_view> types = history_types_matching(pattern);
  for (const EventType type : event_types_matching(pattern)) types.push_back(name_of(type));
  const std::string_view prefix = pattern.substr(0, pattern.size() - 1);
  for (const std::string_view type : {kFollowUpFinished, kFollowUpReopened}) {
    if (pattern.ends_with('*') ? type.starts_with(prefix) : type == pattern) types.push_back(type);
  }
  return types;
}

Activity reduced_to(const Activity& activity, Event event) {
  return {activity.request, activity.time,   activity.actor,
          activity.order,   activity.undoes, {std::move(event)}};
}

// Two peers that handle one request can record different lists of events, so an id depends on what
// the event is about and not on its position.
std::vector<Message> messages_of(const ChannelId& incident, const Activity& activity) {
  std::vector<Message> messages;
  std::map<crdt::RequestId, int> repeats;
  for (std::size_t i = 0; i < activity.events.size(); ++i) {
    const Event& event = activity.events[i];
    if (event.type == EventType::kFollowUpCreated) continue;
    const std::string_view type = name_of(event.type);
    crdt::RequestId id = crdt::request_id_of(
        {incident.name(), to_string(activity.request), type, event.task, event.subject});
    if (const int earlier = repeats[id]++; earlier > 0) {
      id = crdt::request_id_of({to_string(id), std::to_string(earlier)});
    }
    messages.push_back({id, type, incident, reduced_to(activity, event), i});
  }
  return messages;
}

}  // namespace slack::webhooks
