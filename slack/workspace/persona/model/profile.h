// Reads Slack's profile objects. Reference: docs.slack.dev/reference/objects/user-object.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/workspace/inbound/request.h"
#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

// Both fields are empty for the avatar that Slack generates for a user without a photo.
struct Avatar {
  std::string id;
  std::string url;
};

[[nodiscard]] Avatar read_avatar(const nlohmann::json& profile);

// Returns a sighting without its times. A field that `profile` omits keeps its last known value.
[[nodiscard]] Sighting read_sighting(const nlohmann::json& profile, const User& user);

// Returns when a user_change event happened. Events that Slack dates alike are ordered by arrival,
// so `latest` is the time of the newest known sighting.
[[nodiscard]] crdt::WallTime change_time(const EventCallback& callback, const nlohmann::json& event,
                                         crdt::WallTime latest);

}  // namespace slack::persona
