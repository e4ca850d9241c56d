// Parses a slash command that the transport has already authenticated.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/inbound/request.h"

namespace slack {

// Returns the text of a payload field, or "" if it is absent. The text must outlive the parse.
using FieldReader = std::function<std::string_view(std::string_view name)>;

// Returns a SlashCommand or a Rejection. `delivery_id` identifies a command without a trigger_id.
[[nodiscard]] Request parse_slash_command(const FieldReader& field, crdt::WallTime signed_at,
                                          std::string_view delivery_id);

// Whether `id` can be part of a key.
[[nodiscard]] bool is_slack_id(std::string_view id);
// Whether `id` names a person, as opposed to a user group or a channel.
[[nodiscard]] inline bool is_user_id(std::string_view id) {
  return id.starts_with('U') || id.starts_with('W');
}

// Reads a typed id, and returns it in upper case. `kinds` lists its possible first letters: "UW"
// for a user and "TE" for a workspace. An id has 2 to 32 letters and digits.
// Lower case is accepted only with a digit, so that a name such as "wendy" is refused.
[[nodiscard]] crdt::Result<std::string> parse_id(std::string_view text, std::string_view kinds);

// Rejects a team, channel or user id that cannot be part of a key.
[[nodiscard]] std::optional<Rejection> validate_ids(const SlashCommand& command);

}  // namespace slack
