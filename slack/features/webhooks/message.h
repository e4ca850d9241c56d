// One event for a webhook, and the types of event that an endpoint can select.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features/webhooks/scope.h"

namespace slack::webhooks {

// follow_ups.h derives these. All other types are those of stored events.
inline constexpr std::string_view kFollowUpCreated = "followup.created";
inline constexpr std::string_view kFollowUpFinished = "followup.finished";
inline constexpr std::string_view kFollowUpReopened = "followup.reopened";

// Returns the types that a name or a pattern such as "task.*" selects, as static strings.
[[nodiscard]] std::vector<std::string_view> types_matching(std::string_view pattern);

struct Message {
  crdt::RequestId id;  // Equal on all peers, also if several of them handled the request.
  std::string_view type;
  ChannelId incident;
  Activity cause;         // Holds only the event that the message is about.
  std::size_t index = 0;  // That event's position in the stored activity.

  [[nodiscard]] const Event& event() const { return cause.events.front(); }
};

// Returns `activity` with `event` as its only event.
[[nodiscard]] Activity reduced_to(const Activity& activity, Event event);

// Returns a message for each event of the activity, except for follow-ups.
[[nodiscard]] std::vector<Message> messages_of(const ChannelId& incident, const Activity& activity);

}  // namespace slack::webhooks
