// A room is a channel in another chat system, to which a webhook posts. The webhook's address is a
// secret: keep it out of events, logs and errors.
#pragma once

#include <string_view>

#include "slack/domain/oncall/contacts/contact.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

inline constexpr std::string_view kRoomKeys = "incident/rooms/";
inline const std::string kRoomEntries = documents::kShared.key(kRoomKeys);

// Reads an entry of `rooms`. A stored one has no provider if only a later release knows its kind.
[[nodiscard]] Contact read_room(const ValueReader& root);

}  // namespace slack::oncall
