// Parses a slash command that the transport has already authenticated.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "slack/workspace/inbound/request.h"

namespace slack {

// Returns the text of a payload field, or "" if it is absent. The text must outlive the parse.
using FieldReader = std::function<std::string_view(std::string_view name)>;

// Returns a SlashCommand or a Rejection. `delivery_id` identifies a command without a trigger_id.
[[nodiscard]] Request parse_slash_command(const FieldReader& field, crdt::WallTime signed_at,
                                          std::string_view delivery_id);

// Rejects a team, channel or user id that cannot be part of a key.
[[nodiscard]] std::optional<Rejection> validate_ids(const SlashCommand& command);

}  // namespace slack
